package io.raftwood.server.http.batch;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.json.JsonObjectText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The binary batch format, with length-prefixed fields: nothing is escaped, nothing is searched
 * for. A call is its name, then names and values of its fields, then an empty name.
 */
final class BinaryBatch implements BatchFormat {
  /** The media type of requests and of responses. */
  static final String TYPE = "application/x-raftwood-batch";

  @Override
  public <T> List<T> read(Bytes body, Supplier<LineFields<T>> fields) {
    List<T> lines = new ArrayList<>();
    ByteReader reader = new ByteReader(body);
    while (reader.remaining() > 0) {
      BatchFormat.requireCapacity(lines);
      try {
        lines.add(line(reader, fields.get(), lines.size() + 1));
      } catch (BatchFields.MalformedException e) {
        throw BatchFormat.malformed(lines.size() + 1, e.getMessage());
      } catch (MalformedBytesException e) {
        throw BatchFormat.malformed(lines.size() + 1, "not of the binary form");
      }
    }
    return lines;
  }

  private static <T> T line(ByteReader reader, LineFields<T> fields, int number) {
    fields.call("", reader.text());
    int count = 0;
    for (String name = reader.text(); !name.isEmpty(); name = reader.text()) {
      if (++count > JsonObjectText.MEMBERS_MAX) {
        throw new BatchFields.MalformedException(
            "more than " + JsonObjectText.MEMBERS_MAX + " fields");
      }
      fields.take(name, reader.sized());
    }
    return fields.line(number);
  }

  @Override
  public ResponseFields responses() {
    return new BinaryResponseFields();
  }
}
