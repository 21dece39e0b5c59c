package io.raftwood.server.redis;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.redis.syntax.LockScript;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * A store that pauses scripts which have hit a limit, since every replica of the group has spent
 * its time on them, and that falls back to {@link LockScriptFallback} below their feature level.
 */
final class ScriptGuard implements RedisStore {
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final RedisReply PAUSED =
      new RedisReply.Error(
          "TRYAGAIN",
          "this script has just exceeded a limit and pauses for a second, nothing was done");
  private static final Map<RedisReply, String> LIMITS =
      Map.of(
          RedisErrors.SCRIPT_STEPS, "steps",
          RedisErrors.SCRIPT_MEMORY, "memory",
          RedisErrors.SCRIPT_TOO_LARGE, "size",
          RedisErrors.TOO_MUCH_WORK, "size");

  private final RedisStore store;
  private final LockScriptFallback fallback;
  private final LongSupplier nanos;
  private final Counter aborted;

  /** When each script's pause began. Reaching a limit takes long, so there are few. */
  private final Map<String, Long> paused = new ConcurrentHashMap<>();

  ScriptGuard(RedisStore store, LongSupplier nanos, PrometheusRegistry registry) {
    this.store = store;
    this.fallback = new LockScriptFallback(store);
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

  @Override
  public CompletableFuture<Replicated<RedisReply>> execute(
      RedisCommand command, RequestOptions options) {
    if (!(command instanceof GenericCommand generic)) {
      return store.execute(command, options);
    }
    boolean script = generic.has(CommandFlag.SCRIPT);
    if (script && isPaused(generic)) {
      return CompletableFuture.completedFuture(local(PAUSED));
    }
    CompletableFuture<Replicated<RedisReply>> reply = store.execute(command, options);
    if (script) {
      reply = reply.thenApply(done -> noteLimit(generic, done));
    }
    // What fails in a bundle is sent again alone, in its order.
    return options.bundle().isPresent()
        ? reply
        : reply.exceptionallyCompose(failure -> fallBack(generic, options, failure));
  }

  private boolean isPaused(GenericCommand script) {
    if (paused.isEmpty()) {
      return false;
    }
    long now = nanos.getAsLong();
    paused.values().removeIf(since -> now - since >= PAUSE_NANOS);
    return paused.containsKey(name(script));
  }

  private Replicated<RedisReply> noteLimit(GenericCommand script, Replicated<RedisReply> done) {
    if (done.value() instanceof RedisReply.Error error && LIMITS.containsKey(error)) {
      aborted.labelValues(LIMITS.get(error)).inc();
      paused.put(name(script), nanos.getAsLong());
    }
    return done;
  }

  /** A user who may only read cannot pause the script for those who write. */
  private static String name(GenericCommand script) {
    return sha(script) + script.writes();
  }

  private static String sha(GenericCommand script) {
    List<Bytes> arguments = script.invocation().arguments();
    return LocalCommand.lower(arguments.get(0)).startsWith("evalsha")
        ? LocalCommand.lower(arguments.get(1))
        : LockScript.digest(arguments.get(1));
  }

  private CompletableFuture<Replicated<RedisReply>> fallBack(
      GenericCommand command, RequestOptions options, Throwable thrown) {
    Throwable failure = thrown instanceof CompletionException ? thrown.getCause() : thrown;
    if (!(failure instanceof LevelTooLowException)) {
      return CompletableFuture.failedFuture(failure);
    }
    return fallback
        .execute(command.invocation().arguments(), options)
        .orElseGet(() -> CompletableFuture.failedFuture(failure))
        .thenApply(ScriptGuard::local);
  }

  private static Replicated<RedisReply> local(RedisReply reply) {
    return new Replicated<>(reply, -1, false);
  }

  @Override
  public CompletableFuture<Replicated<RedisReply>> list(
      RedisListing listing, RequestOptions options, LongConsumer memory) {
    return store.list(listing, options, memory);
  }

  @Override
  public List<RedisReply> getByLease(List<Bytes> keys) {
    return store.getByLease(keys);
  }
}
