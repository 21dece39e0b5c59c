package io.raftwood.server.http.batch;

import io.raftwood.bytes.Bytes;
import java.util.List;

/** The binary response format: a status, then field names and values, then an empty name. */
final class BinaryResponseFields implements ResponseFields {
  private final ResponseChunks out = new ResponseChunks();

  @Override
  public String type() {
    return BinaryBatch.TYPE;
  }

  @Override
  public int length() {
    return out.length();
  }

  @Override
  public List<Bytes> pieces() {
    return out.pieces();
  }

  @Override
  public void begin(int status) {
    out.writer().varint(status);
  }

  @Override
  public void number(String name, long value) {
    text(name, Long.toString(value));
  }

  @Override
  public void text(String name, String value) {
    out.writer().text(name).text(value);
  }

  @Override
  public void json(String name, Bytes value) {
    bytes(name, value);
  }

  @Override
  public void bytes(String name, Bytes value) {
    out.writer().text(name).varint(value.length());
    out.add(value);
  }

  @Override
  public long lengthOf(Bytes value) {
    return value.length();
  }

  @Override
  public void end() {
    out.writer().varint(0);
  }
}
