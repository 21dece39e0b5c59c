package io.raftwood.bench.torture.check;

import io.raftwood.bench.json.JsonObject;

/**
 * An append to, or a read of, an append-only value.
 *
 * @param key of the value
 * @param piece what was appended, unique, or everything that was read
 * @param change whether it was appended, else read
 * @param invokedAt nanoseconds, before the request was sent
 * @param returnedAt nanoseconds, after the response; {@link Long#MAX_VALUE} if the outcome is
 *     unknown
 */
public record Append(String key, String piece, boolean change, long invokedAt, long returnedAt) {
  /** Whether the operation was acknowledged. */
  public boolean known() {
    return returnedAt != Long.MAX_VALUE;
  }

  /** One line of JSON. */
  public String toJson() {
    JsonObject json =
        new JsonObject()
            .put("key", key)
            .put("kind", change ? "append" : "read")
            .put("piece", piece)
            .put("invoke", invokedAt);
    return (known() ? json.put("return", returnedAt) : json.putNull("return")).toString();
  }
}
