package io.raftwood.json;

import com.alibaba.fastjson2.JSON;
import io.raftwood.bytes.Bytes;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds one JSON object without whitespace, with its members in the order in which they are put.
 * Member names are not escaped. Not thread-safe.
 */
public final class JsonWriter {
  /** Escapes can make a text six times as long, and the library writes at most 64 MiB. */
  private static final int TEXT_BYTES_MAX = 10 << 20;

  private final StringBuilder text = new StringBuilder(128).append('{');

  public JsonWriter put(String name, String value) {
    return literal(name, JSON.toJSONString(value));
  }

  public JsonWriter put(String name, long value) {
    member(name).append(value);
    return this;
  }

  /**
   * Adds up to 10 MiB of UTF-8 as {@code "name":"text"}, and any other bytes as {@code
   * "nameBase64":"..."}.
   */
  public JsonWriter put(String name, Bytes value) {
    return value.length() <= TEXT_BYTES_MAX && value.isUtf8(0, value.length())
        ? put(name, value.toUtf8())
        : base64(name + "Base64", value);
  }

  public JsonWriter put(String name, JsonWriter object) {
    return literal(name, object.toString());
  }

  public JsonWriter put(String name, List<JsonWriter> objects) {
    Stream<String> texts = objects.stream().map(JsonWriter::toString);
    return literal(name, texts.collect(Collectors.joining(",", "[", "]")));
  }

  public JsonWriter base64(String name, Bytes value) {
    return literal(name, '"' + Base64.getEncoder().encodeToString(value.unsafeArray()) + '"');
  }

  /** Adds a value that is JSON already. */
  public JsonWriter literal(String name, String json) {
    member(name).append(json);
    return this;
  }

  private StringBuilder member(String name) {
    return text.append(text.length() > 1 ? ",\"" : "\"").append(name).append("\":");
  }

  @Override
  public String toString() {
    return text + "}";
  }
}
