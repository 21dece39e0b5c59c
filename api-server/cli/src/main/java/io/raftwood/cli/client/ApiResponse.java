package io.raftwood.cli.client;

import io.raftwood.bytes.Bytes;
import io.raftwood.client.transport.Response;
import java.util.OptionalLong;

/**
 * A node's response.
 *
 * @param endpoint the node that responded
 * @param status the HTTP status
 * @param error the header {@code Error}, or empty
 * @param version the header {@code Version}
 * @param ttl the header {@code Ttl}: seconds that the record has left; empty if it never expires
 * @param stale whether it may miss recent writes although no stale read was requested
 * @param copies the result of comparing two replicas
 * @param body the whole body
 */
public record ApiResponse(
    String endpoint,
    int status,
    String error,
    OptionalLong version,
    OptionalLong revision,
    OptionalLong ttl,
    boolean stale,
    Copies copies,
    Bytes body) {
  /**
   * The headers of a comparison.
   *
   * @param version1 the header {@code Version1}
   * @param version2 the header {@code Version2}
   * @param offset the header {@code Val-Offset}
   */
  public record Copies(OptionalLong version1, OptionalLong version2, OptionalLong offset) {}

  static ApiResponse of(Response response) {
    return new ApiResponse(
        response.endpoint(),
        response.status(),
        response.error(),
        response.number("Version"),
        revision(response.header("ETag")),
        response.number("Ttl"),
        response.stale(),
        new Copies(
            response.number("Version1"),
            response.number("Version2"),
            response.number("Val-Offset")),
        Bytes.wrap(response.body()));
  }

  private static OptionalLong revision(String tag) {
    return tag.matches("\"\\d{1,18}\"")
        ? OptionalLong.of(Long.parseLong(tag.replace("\"", "")))
        : OptionalLong.empty();
  }

  /** Whether the status is 200, without an {@code Error}. */
  public boolean ok() {
    return status == 200 && error.isEmpty();
  }

  /** The body as UTF-8. */
  public String text() {
    return body.toUtf8();
  }

  /** The {@code Error} header without the detail after the colon. */
  public String errorToken() {
    int colon = error.indexOf(':');
    return colon < 0 ? error : error.substring(0, colon);
  }

  /** Whether it shows two copies that differ. */
  public boolean diverged() {
    return status == 409 && error.equals("diverged") || copies.version1().isPresent();
  }
}
