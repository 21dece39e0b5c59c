package io.raftwood.client;

import com.alibaba.fastjson2.JSONObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * A route with its parameters, to be sent as a request or as a line of a transaction. Immutable.
 *
 * @param route the path after the database, without the slash
 * @param fields by name; {@link #BODY} is the request's body
 */
record Call(String route, Map<String, byte[]> fields) {
  static final String BODY = "body";

  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  static Call of(String route) {
    return new Call(route, Map.of());
  }

  static byte[] utf8(String text) {
    // It would become a question mark, and so name another key.
    if (text.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE)) {
      throw new IllegalArgumentException("the text has half of a surrogate pair");
    }
    return text.getBytes(StandardCharsets.UTF_8);
  }

  static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  /** The whole seconds of a time to live, rounded up. */
  static long seconds(Duration ttl) {
    if (!ttl.isPositive()) {
      throw new IllegalArgumentException("a time to live must be positive: " + ttl);
    }
    return ttl.minusNanos(1).toSeconds() + 1;
  }

  Call to(String other) {
    return new Call(other, fields);
  }

  Call with(String name, byte[] value) {
    Map<String, byte[]> more = new LinkedHashMap<>(fields);
    // Ranges, watches and late attempts read it after its owner may have changed it.
    more.put(name, Objects.requireNonNull(value, name).clone());
    return new Call(route, more);
  }

  Call with(String name, String value) {
    return with(name, utf8(value));
  }

  Call with(String name, long value) {
    return with(name, Long.toString(value));
  }

  boolean isOfTree() {
    return route.startsWith("dt/");
  }

  /** Whether its parameters are a form. Those of the other routes are in the query. */
  boolean takesForm() {
    return isOfTree() || Set.of("range", "delrange", "watch").contains(route);
  }

  byte[] body() {
    return fields.getOrDefault(BODY, new byte[0]);
  }

  /** All fields but the body, percent-encoded. */
  String parameters() {
    StringBuilder text = new StringBuilder();
    fields.forEach((name, value) -> {
      if (!name.equals(BODY)) {
        text.append(text.isEmpty() ? "" : "&").append(name).append('=');
        encode(value, text);
      }
    });
    return text.toString();
  }

  /** The colon stays, since {@code hustdb.strict} does not decode a table's name. */
  private static void encode(byte[] bytes, StringBuilder text) {
    for (byte unit : bytes) {
      if (unit > 0 && (Character.isLetterOrDigit(unit) || "-._:".indexOf(unit) >= 0)) {
        text.append((char) unit);
      } else {
        text.append('%').append(HEX.toHexDigits(unit));
      }
    }
  }

  /** The line of a transaction that begins with {@code clause}. */
  String line(String clause) {
    JSONObject line = JSONObject.of(clause, route);
    fields.forEach(
        (name, value) -> line.put(name + "64", Base64.getEncoder().encodeToString(value)));
    return line.toJSONString() + "\n";
  }
}
