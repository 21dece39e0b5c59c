package io.raftwood.server.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.RedisTransaction.Watched;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.LockScript;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Serves the usual scripts of locks while the feature level is too low for Lua. They are recognised
 * and done as a client would do them with {@code WATCH}. Thread-safe.
 */
record LockScriptFallback(RedisStore store, NodeScripts scripts) {
  private static final RedisReply BUSY =
      new RedisReply.Error(
          "TRYAGAIN", "the key keeps being changed by other clients, nothing was done");
  private static final RedisReply NOT_THE_OWNER = new RedisReply.Number(0);
  private static final int ATTEMPTS = 10;

  /** A script and its arguments. */
  private record Run(LockScript script, Bytes key, List<Bytes> arguments, RequestOptions options) {}

  /**
   * The reply to a command that has passed the command table; empty if it needs the higher level.
   */
  Optional<CompletableFuture<RedisReply>> execute(List<Bytes> arguments, RequestOptions options) {
    return switch (Arguments.lower(arguments.get(0))) {
      case "eval" -> {
        Optional<LockScript> script = LockScript.of(arguments.get(1));
        script.ifPresent(known -> scripts.keep(arguments.get(1)));
        yield script.map(known -> run(known, arguments, options));
      }
      // An EVALSHA of a script that this node has arrives as EVAL.
      case "evalsha" -> Optional.of(done(RedisErrors.NO_SCRIPT));
      case "script" -> script(arguments).map(LockScriptFallback::done);
      default -> Optional.empty();
    };
  }

  private Optional<RedisReply> script(List<Bytes> arguments) {
    List<Bytes> rest = arguments.subList(2, arguments.size());
    return switch (Arguments.lower(arguments.get(1))) {
      case "load" -> scripts.load(rest.get(0)).map(sha -> new RedisReply.Bulk(Bytes.utf8(sha)));
      // None is stored; NodeScripts adds its own.
      case "exists" ->
          Optional.of(
              new RedisReply.Array(Collections.nCopies(rest.size(), new RedisReply.Number(0))));
      default -> Optional.empty();
    };
  }

  /** In {@code arguments} the script is followed by the number of keys, the keys and the rest. */
  private CompletableFuture<RedisReply> run(
      LockScript script, List<Bytes> arguments, RequestOptions options) {
    if (RedisNumbers.whole(arguments.get(2)).orElseThrow() != 1 || arguments.size() < 5) {
      return done(
          RedisReply.Error.of("a lock's script has one key, and the owner's value behind it"));
    }
    try {
      Bytes key = Arguments.key(arguments.get(3));
      return attempt(
          new Run(script, key, arguments.subList(4, arguments.size()), options), ATTEMPTS);
    } catch (RedisSyntaxException e) {
      return done(e.reply());
    }
  }

  private CompletableFuture<RedisReply> attempt(Run run, int attempts) {
    if (attempts == 0) {
      return done(BUSY);
    }
    List<RedisCommand> reads =
        List.of(
            new RedisRead.Get(run.key()),
            new RedisRead.Inspect(run.key(), RedisRead.Trait.EXPIRY_MILLIS),
            new RedisRead.Inspect(run.key(), RedisRead.Trait.REVISION));
    return store
        .execute(new RedisTransaction(Map.of(), reads), run.options())
        .thenCompose(
            found ->
                found.value() instanceof RedisReply.Array all
                    ? change(run, all.replies(), attempts)
                    : done(found.value()));
  }

  private CompletableFuture<RedisReply> change(Run run, List<RedisReply> found, int attempts) {
    if (!found.get(0).equals(new RedisReply.Bulk(run.arguments().get(0)))) {
      return done(found.get(0) instanceof RedisReply.Error error ? error : NOT_THE_OWNER);
    }
    Optional<RedisCommand> change;
    try {
      change = run.script().change(run.key(), number(found.get(1)), run.arguments());
    } catch (RedisSyntaxException e) {
      return done(e.reply());
    }
    if (change.isEmpty()) {
      return done(NOT_THE_OWNER);
    }
    Map<Watched, Long> unchanged = Map.of(new Watched(0, run.key()), number(found.get(2)));
    return store
        .execute(new RedisTransaction(unchanged, List.of(change.get())), run.options())
        .thenCompose(
            result -> {
              if (result.value() instanceof RedisReply.Array all) {
                return done(all.replies().get(0));
              }
              return result.value() instanceof RedisReply.Error error
                  ? done(error)
                  : attempt(run, attempts - 1);
            });
  }

  private static CompletableFuture<RedisReply> done(RedisReply reply) {
    return CompletableFuture.completedFuture(reply);
  }

  private static long number(RedisReply reply) {
    return ((RedisReply.Number) reply).number();
  }
}
