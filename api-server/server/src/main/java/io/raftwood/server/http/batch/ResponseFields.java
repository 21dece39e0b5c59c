package io.raftwood.server.http.batch;

import io.raftwood.bytes.Bytes;
import java.util.List;

/** The writer of a batch's responses, field by field. Confined to one thread. */
interface ResponseFields {
  /** The media type of the whole response. */
  String type();

  /** Bytes so far. */
  int length();

  /** All responses, as chunks. */
  List<Bytes> pieces();

  /** The next response begins. */
  void begin(int status);

  void number(String name, long value);

  void text(String name, String value);

  /** A field that is JSON. */
  void json(String name, Bytes value);

  /** A field that may be any bytes. */
  void bytes(String name, Bytes value);

  /** An approximate upper bound on the size of {@code value} as {@link #bytes} encodes it. */
  long lengthOf(Bytes value);

  /** The response is complete. */
  void end();
}
