package io.raftwood.cli.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.Target;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Keys, or the records of a table, chosen by their names.
 *
 * @param target their description in messages
 * @param table whose records; empty = keys
 * @param bounds those that were given of {@code prefix}, {@code from} and {@code to}
 * @param reverse whether the last name comes first
 * @param fresh adds the read consistency to a request
 */
record Selection(
    Target target,
    Optional<String> table,
    Map<String, Bytes> bounds,
    boolean reverse,
    UnaryOperator<ApiRequest> fresh) {
  /** All records whose names begin with {@code prefix}. */
  static Selection prefix(Target target, Optional<String> table, Bytes prefix) {
    return new Selection(target, table, Map.of("prefix", prefix), false, request -> request);
  }

  /** The ordered scan. The bounds go in a form body, as they may not fit in a request line. */
  ApiRequest inOrder() {
    ApiRequest request = fresh.apply(ApiRequest.read("/range", target));
    for (Map.Entry<String, Bytes> bound : bounds.entrySet()) {
      request = request.withField(bound.getKey(), bound.getValue());
    }
    if (table.isPresent()) {
      request = request.withField("tb", table.get());
    }
    return reverse ? request.withField("reverse", "true") : request;
  }
}
