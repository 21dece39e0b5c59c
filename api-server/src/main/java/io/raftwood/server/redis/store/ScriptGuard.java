package io.raftwood.server.redis.store;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.LimitErrors;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.script.Script;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.LockScript;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Pauses a call of a script which has hit a limit, since every replica of the group has spent its
 * time on it. The same script goes on with other keys or arguments.
 */
final class ScriptGuard {
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final RedisReply PAUSED =
      new RedisReply.Error(
          "TRYAGAIN", "this script has just exceeded a limit, nothing was done: retry in a second");
  private static final Map<RedisReply.Error, String> LIMITS =
      Map.of(
          LimitErrors.SCRIPT_STEPS,
          "steps",
          RedisErrors.SCRIPT_ROWS,
          "size",
          RedisErrors.SCRIPT_WORK,
          "size",
          RedisErrors.SCRIPT_MEMORY,
          "memory",
          LimitErrors.SCRIPT_SIZE,
          "size",
          LimitErrors.WORK,
          "size");

  private final RedisStore store;
  private final LongSupplier nanos;
  private final Counter aborted;

  /** When each call's pause began. Reaching a limit takes long, so there are few. */
  private final Map<String, Long> paused = new ConcurrentHashMap<>();

  ScriptGuard(RedisStore store, LongSupplier nanos, PrometheusRegistry registry) {
    this.store = store;
    this.nanos = nanos;
    this.aborted =
        Counter.builder()
            .name("raftwood_redis_scripts_aborted_total")
            .help("Scripts of this node's clients that were undone at a limit, by limit.")
            .labelNames("limit")
            .withoutExemplars()
            .register(registry);
    LIMITS.values().forEach(aborted::initLabelValues);
  }

  CompletableFuture<Replicated<RedisReply>> execute(GenericCommand script, RequestOptions options) {
    return isPaused(script)
        ? CompletableFuture.completedFuture(new Replicated<>(PAUSED, -1, false))
        : store.execute(script, options).thenApply(done -> noteLimit(script, done));
  }

  private boolean isPaused(GenericCommand script) {
    if (paused.isEmpty()) {
      return false;
    }
    long now = nanos.getAsLong();
    paused.values().removeIf(since -> now - since >= PAUSE_NANOS);
    // Only the calls of a paused script pay for the digest of their arguments.
    String sha = sha(script);
    return paused.keySet().stream().anyMatch(call -> call.startsWith(sha))
        && paused.containsKey(name(script));
  }

  private Replicated<RedisReply> noteLimit(GenericCommand script, Replicated<RedisReply> done) {
    if (done.value() instanceof RedisReply.Error) {
      LIMITS.forEach(
          (error, limit) -> {
            if (LimitErrors.is(error, done.value())) {
              aborted.labelValues(limit).inc();
              paused.put(name(script), nanos.getAsLong());
            }
          });
    }
    return done;
  }

  /** Includes the mode, so that a read-only user cannot pause a call for writers. */
  private static String name(GenericCommand script) {
    List<Bytes> arguments = script.invocation().arguments();
    ByteWriter digests = new ByteWriter().u8(script.invocation().database());
    arguments.stream().skip(2).forEach(argument -> digests.raw(Script.sha1(argument)));
    return sha(script) + script.writes() + Script.sha1(digests.toBytes()).toHex();
  }

  private static String sha(GenericCommand script) {
    List<Bytes> arguments = script.invocation().arguments();
    return Arguments.lower(arguments.get(0)).startsWith("evalsha")
        ? Arguments.lower(arguments.get(1))
        : LockScript.digest(arguments.get(1));
  }
}
