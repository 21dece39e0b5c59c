package io.raftwood.server.http.batch;

import io.raftwood.bytes.Bytes;
import io.raftwood.json.JsonMember;
import io.raftwood.json.JsonObjectText;
import io.raftwood.json.MalformedJsonException;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;

/**
 * The JSON batch format: one object per line. The last line of a request may lack its line feed; a
 * byte-order mark, a trailing carriage return and blank lines are ignored. A field whose name ends
 * in {@code 64} holds the base64 of the field without that suffix.
 */
final class JsonBatch implements BatchFormat {
  private static final String BASE64_SUFFIX = "64";
  private static final Bytes MARK = Bytes.utf8("\ufeff");

  @Override
  public <T> List<T> read(Bytes text, Supplier<LineFields<T>> fields) {
    byte[] bytes = text.unsafeArray();
    List<T> lines = new ArrayList<>();
    int at = text.startsWith(MARK) ? MARK.length() : 0;
    for (int number = 1; at < bytes.length; number++) {
      int end = at;
      boolean blank = true;
      while (end < bytes.length && bytes[end] != '\n') {
        blank &= bytes[end] == ' ' || bytes[end] == '\t' || bytes[end] == '\r';
        end++;
      }
      if (!blank) {
        BatchFormat.requireCapacity(lines);
        lines.add(line(text, at, end, number, fields.get()));
      }
      at = end + 1;
    }
    if (lines.isEmpty()) {
      throw new RequestRefusedException(Outcome.MISSING_PARAMETER, "body");
    }
    return lines;
  }

  private static <T> T line(Bytes text, int from, int to, int number, LineFields<T> fields) {
    try {
      for (JsonMember member : JsonObjectText.members(text, from, to)) {
        take(fields, member.name(), value(member));
      }
      return fields.line(number);
    } catch (BatchFields.MalformedException | MalformedJsonException e) {
      throw BatchFormat.malformed(number, e.getMessage());
    }
  }

  private static void take(LineFields<?> fields, String name, Bytes value) {
    if (name.isEmpty()) {
      throw new BatchFields.MalformedException("a field without a name");
    }
    if (name.endsWith(BASE64_SUFFIX)) {
      String plain = name.substring(0, name.length() - BASE64_SUFFIX.length());
      fields.take(plain, base64(value));
    } else if (fields.isCall(name)) {
      fields.call(name, value.toUtf8());
    } else {
      fields.take(name, value);
    }
  }

  private static Bytes value(JsonMember member) {
    switch (member.kind()) {
      case STRING, NUMBER, BOOLEAN:
        return member.utf8();
      default:
        throw new BatchFields.MalformedException("a value that is no string, number or boolean");
    }
  }

  private static Bytes base64(Bytes text) {
    try {
      return Bytes.wrap(Base64.getDecoder().decode(text.unsafeArray()));
    } catch (IllegalArgumentException e) {
      throw new BatchFields.MalformedException("a value that is not base64");
    }
  }

  @Override
  public ResponseFields responses() {
    return new JsonResponseFields();
  }
}
