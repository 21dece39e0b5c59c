package io.raftwood.server.http.batch;

import com.alibaba.fastjson2.JSON;
import io.raftwood.bytes.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/** The JSON response format: one object per line. Binary values are base64, named {@code ...64}. */
final class JsonResponseFields implements ResponseFields {
  private static final Base64.Encoder BASE64 = Base64.getEncoder();

  /** The bytes encoded at a time; a multiple of three for base64. */
  private static final int SLICE_BYTES = 3 << 15;

  /** Escaping can grow text sixfold; text that would exceed this size is sent as base64. */
  private static final int TEXT_BYTES_MAX = 64 << 20;

  private final ResponseChunks out = new ResponseChunks();

  @Override
  public String type() {
    return "application/x-ndjson";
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
    ascii("{\"status\":" + status);
  }

  @Override
  public void number(String name, long value) {
    ascii(",\"" + name + "\":" + value);
  }

  @Override
  public void text(String name, String value) {
    ascii(",\"" + name + "\":");
    out.writer().raw(JSON.toJSONBytes(value));
  }

  @Override
  public void json(String name, Bytes value) {
    ascii(",\"" + name + "\":");
    out.add(value);
  }

  @Override
  public void bytes(String name, Bytes value) {
    boolean text = isText(value);
    ascii(",\"" + name + (text ? "\":\"" : "64\":\""));
    int at = 0;
    while (at < value.length()) {
      int end = Math.min(value.length(), at + SLICE_BYTES);
      while (text && end < value.length() && (value.at(end) & 0xc0) == 0x80) {
        end++;
      }
      Bytes slice = value.slice(at, end);
      out.add(text ? escaped(slice) : Bytes.wrap(BASE64.encode(slice.unsafeArray())));
      at = end;
    }
    ascii("\"");
  }

  private static Bytes escaped(Bytes text) {
    byte[] quoted = JSON.toJSONBytes(text.toUtf8());
    return Bytes.wrap(quoted).slice(1, quoted.length - 1);
  }

  @Override
  public long lengthOf(Bytes value) {
    long escaped = escapedLength(value);
    return Math.max(value.length() / 3 * 4L, escaped <= TEXT_BYTES_MAX ? escaped : 0);
  }

  private static boolean isText(Bytes value) {
    return value.isUtf8(0, value.length())
        && (value.length() <= TEXT_BYTES_MAX / 6 || escapedLength(value) <= TEXT_BYTES_MAX);
  }

  private static long escapedLength(Bytes text) {
    long length = text.length();
    for (byte next : text.unsafeArray()) {
      if (next == '"' || next == '\\' || next >= 0 && next < ' ') {
        length += "\"\\\b\f\n\r\t".indexOf(next) < 0 ? 5 : 1;
      }
    }
    return length;
  }

  @Override
  public void end() {
    ascii("}\n");
  }

  private void ascii(String text) {
    out.writer().raw(text.getBytes(StandardCharsets.ISO_8859_1));
  }
}
