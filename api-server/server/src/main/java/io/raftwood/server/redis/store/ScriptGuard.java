package io.raftwood.server.redis.store;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.LimitErrors;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.script.Script;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.LockScript;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Pauses a call of a script which has hit a limit, since every replica of the group has spent its
 * time on it. The same script goes on with other keys or arguments. A transaction with a paused
 * call is refused whole. One that hits a limit which its commands share is paused itself, so that
 * its parts can be sent at once.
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
          RedisErrors.TRANSACTION_SIZE,
          "size",
          RedisErrors.TRANSACTION_WORK,
          "size",
          RedisErrors.TRANSACTION_MEMORY,
          "size",
          LimitErrors.WORK,
          "size");

  private final RedisStore store;
  private final LongSupplier nanos;
  private final Counter aborted;

  /** When each call's pause began. Reaching a limit takes long, so there are few. */
  private final Map<Call, Long> paused = new ConcurrentHashMap<>();

  /** A script's call, or a transaction by its first script. */
  private record Call(String sha, String rest) {}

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

  CompletableFuture<Replicated<RedisReply>> execute(RedisCommand command, RequestOptions options) {
    return isPaused(command)
        ? CompletableFuture.completedFuture(new Replicated<>(PAUSED, -1, false))
        : store.execute(command, options).thenApply(done -> noteLimits(command, done));
  }

  private boolean isPaused(RedisCommand command) {
    if (paused.isEmpty()) {
      return false;
    }
    long now = nanos.getAsLong();
    paused.values().removeIf(since -> now - since >= PAUSE_NANOS);
    // Only the calls of a paused script pay for the digest of their arguments.
    Set<String> shas = paused.keySet().stream().map(Call::sha).collect(Collectors.toSet());
    List<GenericCommand> suspects =
        scripts(command).filter(script -> shas.contains(sha(script))).toList();
    return suspects.stream().map(ScriptGuard::call).anyMatch(paused::containsKey)
        || command instanceof RedisTransaction
            && !suspects.isEmpty()
            && paused.containsKey(call(command));
  }

  private Replicated<RedisReply> noteLimits(RedisCommand command, Replicated<RedisReply> done) {
    Optional<RedisCommand> culprit = Optional.empty();
    if (command instanceof RedisTransaction transaction
        && done.value() instanceof RedisReply.Array array) {
      // One call is enough to pause the transaction, however many have failed.
      for (int i = array.replies().size() - 1; i >= 0; i--) {
        if (countIfAborted(transaction.calls().get(i), array.replies().get(i))) {
          culprit = Optional.of(transaction.calls().get(i));
        }
      }
    } else if (countIfAborted(command, done.value())) {
      culprit = Optional.of(command);
    }
    culprit.ifPresent(found -> paused.put(call(found), nanos.getAsLong()));
    return done;
  }

  private boolean countIfAborted(RedisCommand command, RedisReply reply) {
    if (!(reply instanceof RedisReply.Error) || scripts(command).findAny().isEmpty()) {
      return false;
    }
    Optional<String> limit =
        LIMITS.keySet().stream()
            .filter(error -> LimitErrors.is(error, reply))
            .findAny()
            .map(LIMITS::get);
    limit.ifPresent(label -> aborted.labelValues(label).inc());
    return limit.isPresent();
  }

  private static Stream<GenericCommand> scripts(RedisCommand command) {
    if (command instanceof RedisTransaction transaction) {
      return transaction.calls().stream().flatMap(ScriptGuard::scripts);
    }
    return command instanceof GenericCommand script && script.has(CommandFlag.SCRIPT)
        ? Stream.of(script)
        : Stream.empty();
  }

  /** Includes the mode, so that a read-only user cannot pause a call for writers. */
  private static Call call(RedisCommand command) {
    GenericCommand script = scripts(command).findFirst().orElseThrow();
    List<Bytes> arguments = script.invocation().arguments();
    ByteWriter digests = new ByteWriter().u8(script.invocation().database());
    arguments.stream().skip(2).forEach(argument -> digests.raw(Script.sha1(argument)));
    if (command instanceof RedisTransaction transaction) {
      digests.u32(transaction.calls().hashCode());
    }
    return new Call(sha(script), command.writes() + Script.sha1(digests.toBytes()).toHex());
  }

  private static String sha(GenericCommand script) {
    List<Bytes> arguments = script.invocation().arguments();
    return Arguments.lower(arguments.get(0)).startsWith("evalsha")
        ? Arguments.lower(arguments.get(1))
        : LockScript.digest(arguments.get(1));
  }
}
