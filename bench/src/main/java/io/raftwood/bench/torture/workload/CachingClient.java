package io.raftwood.bench.torture.workload;

import io.raftwood.bench.torture.workload.RedisConnection.Refusal;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.function.Consumer;

/**
 * One RESP3 connection with a client-side cache. It never times out: only the server can rid it of
 * an old value, by an invalidation or by closing the connection. Not thread-safe.
 */
final class CachingClient implements AutoCloseable {
  private final RedisConnection connection;
  private final String mode;
  private final Map<String, Object> cache = new HashMap<>();

  /** What to do with each reply that is still to come. */
  private final Queue<Consumer<Object>> awaited = new ArrayDeque<>();

  private boolean open = true;

  /** Connects, and turns tracking on with the options {@code mode}. */
  CachingClient(Endpoints endpoints, int node, String mode) {
    this.connection = new RedisConnection(endpoints.redis().get(node), endpoints.timeout());
    this.mode = mode;
    require("HELLO 3");
    require("CLIENT TRACKING ON " + mode);
  }

  /** Reads {@code key} into the cache, alone, in a transaction or in a script. */
  void load(String key, Random random) {
    if (cache.containsKey(key) || !isIdle()) {
      return;
    }
    if (mode.equals("OPTIN")) {
      require("CLIENT CACHING YES");
    }
    Consumer<Object> store =
        reply -> {
          if (reply instanceof List<?> values) {
            cache.put(key, values.get(0));
          }
        };
    switch (random.nextInt(4)) {
      case 0 -> {
        require("MULTI");
        require("GET " + key);
        send("EXEC", store);
      }
      case 1 -> send("EVAL_RO \"return {redis.call('get', KEYS[1])}\" 1 " + key, store);
      case 2 -> send("MGET " + key, store);
      default ->
          send(
              "GET " + key,
              reply -> store.accept(reply instanceof Refusal ? reply : List.of(reply)));
    }
  }

  /** Writes through the cache, as a client with {@code NOLOOP} does; other clients do nothing. */
  void write(String key, String value) {
    if (mode.contains("NOLOOP") && isIdle()) {
      send(
          "SET " + key + " " + value,
          reply -> {
            cache.put(key, value);
            closeIfRefused(reply);
          });
    }
  }

  /** Sends a request without which the cache cannot be trusted. */
  void require(String request) {
    send(request, this::closeIfRefused);
  }

  private void closeIfRefused(Object reply) {
    if (reply instanceof Refusal) {
      close();
    }
  }

  private void send(String request, Consumer<Object> then) {
    try {
      if (open) {
        connection.send(request);
        awaited.add(then);
      }
    } catch (IOException e) {
      close();
    }
  }

  /** Handles the replies and invalidations that have arrived; false if the connection has ended. */
  boolean poll() {
    try {
      connection.drain(this::take);
    } catch (IOException e) {
      close();
    }
    return open;
  }

  private void take(Object input) {
    if (!(input instanceof RedisConnection.Push push)) {
      awaited.remove().accept(input);
    } else if (push.parts().get(1) instanceof List<?> keys && !keys.isEmpty()) {
      keys.forEach(cache::remove);
    } else {
      cache.clear();
    }
  }

  boolean isIdle() {
    return awaited.isEmpty();
  }

  /** The values by key, as {@link RedisConnection#ask} returns them. */
  Map<String, Object> cache() {
    return Map.copyOf(cache);
  }

  @Override
  public String toString() {
    return "tracking " + mode + " at " + connection.node();
  }

  @Override
  public void close() {
    open = false;
    connection.close();
    cache.clear();
    awaited.clear();
  }
}
