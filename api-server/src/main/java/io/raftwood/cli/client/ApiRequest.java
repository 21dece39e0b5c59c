package io.raftwood.cli.client;

import io.raftwood.bytes.Bytes;
import java.util.Optional;

/**
 * A request to any node. It is a {@code POST} if it has a body or an idempotency key.
 *
 * @param target its subject, for messages
 * @param path with the slash, without the query
 * @param query percent-encoded, without the question mark
 * @param body may be empty
 * @param type the content type of the body
 * @param idempotencyKey of every write, and of no read
 */
public record ApiRequest(
    Target target,
    String path,
    String query,
    Bytes body,
    String type,
    Optional<String> idempotencyKey) {
  private static final String BYTES = "application/octet-stream";
  private static final String FORM = "application/x-www-form-urlencoded";
  private static final String UNRESERVED =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~";
  private static final String DIGITS = "0123456789ABCDEF";

  public static ApiRequest read(String path, Target target) {
    return new ApiRequest(target, path, "", Bytes.EMPTY, BYTES, Optional.empty());
  }

  /** A write, which is applied once however often it is sent. */
  public static ApiRequest write(String path, Target target, String idempotencyKey) {
    return new ApiRequest(target, path, "", Bytes.EMPTY, BYTES, Optional.of(idempotencyKey));
  }

  public ApiRequest with(String name, Bytes value) {
    return withPlain(name, encoded(value));
  }

  public ApiRequest with(String name, String value) {
    return with(name, Bytes.utf8(value));
  }

  public ApiRequest with(String name, long value) {
    return with(name, Long.toString(value));
  }

  /** Adds a parameter in which nodes decode only braces; the rest must be URL-safe. */
  public ApiRequest withPlain(String name, String value) {
    String more = joined(query, name, value.replace("{", "%7B").replace("}", "%7D"));
    return new ApiRequest(target, path, more, body, type, idempotencyKey);
  }

  public ApiRequest withBody(Bytes content) {
    return new ApiRequest(target, path, query, content, type, idempotencyKey);
  }

  /** Adds a field to the form-encoded body. The request must have no other kind of body. */
  public ApiRequest withField(String name, Bytes value) {
    Bytes form = Bytes.utf8(joined(body.toUtf8(), name, encoded(value)));
    return new ApiRequest(target, path, query, form, FORM, idempotencyKey);
  }

  public ApiRequest withField(String name, String value) {
    return withField(name, Bytes.utf8(value));
  }

  private static String joined(String pairs, String name, String value) {
    return (pairs.isEmpty() ? "" : pairs + "&") + name + "=" + value;
  }

  /**
   * Whether it may be sent to another node while an attempt is in flight. Restores, imports and
   * Redis writes have no idempotency key, so a late duplicate would overwrite newer data.
   */
  boolean mayBeAskedTwice() {
    return mayBeRepeated()
        && (idempotencyKey.isPresent() || !path.startsWith("/admin/") || body.isEmpty());
  }

  /** Whether it may be sent again after its response was lost: not if Redis commands write. */
  boolean mayBeRepeated() {
    return !path.equals("/redis") || query.contains("readonly=true");
  }

  /** Path and query. */
  public String uri() {
    return query.isEmpty() ? path : path + "?" + query;
  }

  /** {@code value} percent-encoded. */
  public static String encoded(Bytes value) {
    StringBuilder text = new StringBuilder(value.length());
    for (byte unit : value.unsafeArray()) {
      if (UNRESERVED.indexOf(unit & 0xff) >= 0) {
        text.append((char) unit);
      } else {
        text.append('%').append(DIGITS.charAt(unit >> 4 & 0xf)).append(DIGITS.charAt(unit & 0xf));
      }
    }
    return text.toString();
  }
}
