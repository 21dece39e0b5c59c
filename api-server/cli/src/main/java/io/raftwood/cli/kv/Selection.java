package io.raftwood.cli.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.DataFlags;
import io.raftwood.cli.client.Target;
import java.util.LinkedHashMap;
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
  /** The {@link #bounds} of the options {@code --prefix}, {@code --from} and {@code --to}. */
  static Map<String, Bytes> bounds(
      DataFlags options, Optional<String> prefix, Optional<String> from, Optional<String> to) {
    Map<String, Bytes> bounds = new LinkedHashMap<>();
    prefix.ifPresent(text -> bounds.put("prefix", options.bytes("--prefix", text)));
    from.ifPresent(text -> bounds.put("from", options.bytes("--from", text)));
    to.ifPresent(text -> bounds.put("to", options.bytes("--to", text)));
    return bounds;
  }

  /** The ordered scan. */
  ApiRequest inOrder() {
    return addedTo(fresh.apply(ApiRequest.read("/range", target)));
  }

  /** The bounds go in a form body, as they may not fit in a request line. */
  ApiRequest addedTo(ApiRequest plain) {
    ApiRequest request = plain;
    for (Map.Entry<String, Bytes> bound : bounds.entrySet()) {
      request = request.withField(bound.getKey(), bound.getValue());
    }
    if (table.isPresent()) {
      request = request.withField("tb", table.get());
    }
    return reverse ? request.withField("reverse", "true") : request;
  }
}
