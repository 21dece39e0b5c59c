package io.raftwood.client.transport;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.OptionalLong;

/**
 * A node's response.
 *
 * @param endpoint the node that responded
 * @param headers by name, in any case
 */
public record Response(String endpoint, int status, Map<String, String> headers, byte[] body) {
  /** The header {@code name}, or the empty string. */
  public String header(String name) {
    return headers.getOrDefault(name, "");
  }

  /** The header {@code name}, if it is a natural number. */
  public OptionalLong number(String name) {
    String text = header(name);
    return text.matches("[0-9]{1,18}")
        ? OptionalLong.of(Long.parseLong(text))
        : OptionalLong.empty();
  }

  /** The header {@code Error}, or the empty string. */
  public String error() {
    return header("Error");
  }

  /** {@link #error} without the detail after the colon. */
  public String errorToken() {
    return error().split(":", 2)[0];
  }

  /** Whether the status is 200, without an {@code Error}. */
  public boolean ok() {
    return status == 200 && error().isEmpty();
  }

  /** Whether it may miss recent writes although no stale read was requested. */
  public boolean stale() {
    return header("Stale").equals("true");
  }

  /** The body as UTF-8. */
  public String text() {
    return new String(body, StandardCharsets.UTF_8);
  }
}
