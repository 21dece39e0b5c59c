package io.raftwood.cli.client;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.PercentEncoder;
import io.raftwood.client.transport.Request;
import io.raftwood.client.transport.Retry;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A request to any node.
 *
 * @param target its subject, for messages
 * @param method a {@code GET} becomes a {@code POST} when it gets a body
 * @param path with the slash, without the query
 * @param query percent-encoded, without the question mark
 * @param body may be empty
 * @param type the content type of the body
 * @param idempotencyKey lets nodes recognize a write that is sent again
 * @param writes whether it changes data, so that a lost response leaves its outcome unknown
 * @param revision that its record must have; 0 = the record must be absent
 */
public record ApiRequest(
    Target target,
    String method,
    String path,
    String query,
    Bytes body,
    String type,
    Optional<String> idempotencyKey,
    Retry retry,
    boolean writes,
    OptionalLong revision) {
  private static final String BYTES = "application/octet-stream";
  private static final String FORM = "application/x-www-form-urlencoded";
  private static final PercentEncoder BRACES = PercentEncoder.reserving("{}");

  public ApiRequest {
    method = method.equals("GET") && !body.isEmpty() ? "POST" : method;
  }

  /** A request about the cluster. Unless it is a {@code GET}, it is executed at most once. */
  public static ApiRequest of(String method, String uri) {
    return of(method, uri, Target.CLUSTER);
  }

  private static ApiRequest of(String method, String uri, Target target) {
    String[] parts = uri.split("\\?", 2);
    String query = parts.length > 1 ? parts[1] : "";
    Retry retry = method.equals("GET") ? Retry.HEDGED : Retry.AT_MOST_ONCE;
    return new ApiRequest(
        target,
        method,
        parts[0],
        query,
        Bytes.EMPTY,
        BYTES,
        Optional.empty(),
        retry,
        false,
        OptionalLong.empty());
  }

  /** A {@code POST} without an idempotency key. */
  public static ApiRequest post(String uri, Target target, Retry retry) {
    return of("POST", uri, target).withRetry(retry);
  }

  public static ApiRequest read(String uri, Target target) {
    return of("GET", uri, target);
  }

  /** A write, which is applied once however often it is sent. */
  public static ApiRequest write(String path, Target target, String idempotencyKey) {
    return new ApiRequest(
        target,
        "POST",
        path,
        "",
        Bytes.EMPTY,
        BYTES,
        Optional.of(idempotencyKey),
        Retry.HEDGED,
        true,
        OptionalLong.empty());
  }

  public ApiRequest with(String name, Bytes value) {
    return withPlain(name, PercentEncoder.URL.encode(value));
  }

  public ApiRequest with(String name, String value) {
    return with(name, Bytes.utf8(value));
  }

  public ApiRequest with(String name, long value) {
    return with(name, Long.toString(value));
  }

  /** Adds a parameter in which nodes decode only braces; the rest must be URL-safe. */
  public ApiRequest withPlain(String name, String value) {
    String more = joined(query, name, BRACES.encode(Bytes.utf8(value)));
    return new ApiRequest(
        target, method, path, more, body, type, idempotencyKey, retry, writes, revision);
  }

  /**
   * This request for {@code database}. Redis' endpoints keep their path: their parameter {@code db}
   * chooses, which older nodes know too.
   */
  public ApiRequest in(int database) {
    // A node of 1.3.0 would ignore the revision, but refuses a path with a database.
    boolean plain = database == 0 && revision.isEmpty();
    String there = plain || path.startsWith("/redis") ? path : "/db/" + database + path;
    return new ApiRequest(
        target.in(database),
        method,
        there,
        query,
        body,
        type,
        idempotencyKey,
        retry,
        writes,
        revision);
  }

  public ApiRequest ifRevision(long expected) {
    return new ApiRequest(
        target,
        method,
        path,
        query,
        body,
        type,
        idempotencyKey,
        retry,
        writes,
        OptionalLong.of(expected));
  }

  public ApiRequest withRetry(Retry policy) {
    return new ApiRequest(
        target, method, path, query, body, type, idempotencyKey, policy, writes, revision);
  }

  /** Marks a request that changes data, and is safe to repeat without a key of its own. */
  public ApiRequest writing() {
    return new ApiRequest(
        target, method, path, query, body, type, idempotencyKey, retry, true, revision);
  }

  public ApiRequest withBody(Bytes content) {
    return new ApiRequest(
        target, method, path, query, content, type, idempotencyKey, retry, writes, revision);
  }

  /** Adds a field to the form-encoded body. The request must have no other kind of body. */
  public ApiRequest withField(String name, Bytes value) {
    Bytes form = Bytes.utf8(joined(body.toUtf8(), name, PercentEncoder.URL.encode(value)));
    return new ApiRequest(
        target, method, path, query, form, FORM, idempotencyKey, retry, writes, revision);
  }

  public ApiRequest withField(String name, String value) {
    return withField(name, Bytes.utf8(value));
  }

  private static String joined(String pairs, String name, String value) {
    return (pairs.isEmpty() ? "" : pairs + "&") + name + "=" + value;
  }

  /** The request as the transport takes it. */
  Request wire() {
    Map<String, String> headers = new HashMap<>();
    idempotencyKey.ifPresent(key -> headers.put(Request.IDEMPOTENCY_KEY, key));
    revision.ifPresent(at ->
        headers.putAll(
            at == 0 ? Map.of("If-None-Match", "*") : Map.of("If-Match", "\"" + at + "\"")));
    if (!method.equals("GET")) {
      headers.put("Content-Type", type);
    }
    return new Request(method, uri(), headers, body.unsafeArray(), retry, writes);
  }

  /** Path and query. */
  public String uri() {
    return query.isEmpty() ? path : path + "?" + query;
  }
}
