package io.raftwood.server.http.batch;

import io.raftwood.bytes.Bytes;
import java.util.List;

/** Takes the answers to a batch, one after another, field by field. Confined to one thread. */
interface ResponseFields {
  /** The media type of all. */
  String type();

  /** Bytes so far. */
  int length();

  /** All answers. */
  List<Bytes> pieces();

  /** The next answer begins. */
  void begin(int status);

  /** A field that is a number. */
  void number(String name, long value);

  /** A field that is text. */
  void text(String name, String value);

  /** A field that is JSON. */
  void json(String name, Bytes value);

  /** A field that may be any bytes. */
  void bytes(String name, Bytes value);

  /** At most about how long {@link #bytes} makes {@code value}. */
  long lengthOf(Bytes value);

  /** The answer is complete. */
  void end();
}
