package io.raftwood.server.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Role;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.syntax.CommandForm;
import io.raftwood.redis.syntax.LockScript;
import io.raftwood.redis.syntax.RedisSyntax;
import io.raftwood.server.redis.OwnCommand.Within;
import io.raftwood.server.redis.resp.Reply;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * {@code EVAL EVALSHA SCRIPT}, for the scripts of locks alone. What such a script does is done as a
 * client would do it by {@code WATCH}.
 */
final class ScriptCommands {
  private static final RedisReply.Error NO_SCRIPTS =
      RedisReply.Error.of(
          "scripts are not run here; only the usual ones that release or extend a lock are known");
  private static final RedisReply.Error NOT_LOADED =
      new RedisReply.Error("NOSCRIPT", "No matching script. Please use EVAL.");
  private static final RedisReply.Error BUSY =
      new RedisReply.Error("TRYAGAIN", "others change the key all the time, nothing was done");

  private static final RedisReply NOT_THE_OWNER = new RedisReply.Number(0);
  private static final int ATTEMPTS = 10;

  /** With more, all are forgotten: clients send again what they need. */
  private static final int LOADED_MAX = 1000;

  private final TransactionCaller caller;
  private final Map<String, LockScript> loaded = new ConcurrentHashMap<>();

  private ScriptCommands(TransactionCaller caller) {
    this.caller = caller;
  }

  /** A script with what it is called with. */
  private record Run(LockScript script, Bytes key, List<Bytes> arguments) {}

  static List<OwnCommand> all(TransactionCaller caller) {
    ScriptCommands commands = new ScriptCommands(caller);
    return List.of(
        new OwnCommand(form("eval"), false, commands::eval).within(Within.REFUSED),
        new OwnCommand(form("evalsha"), false, commands::evalLoaded).within(Within.REFUSED),
        Subcommands.of(
            "script",
            false,
            OwnCommand.of("script|load", 3, commands::load),
            OwnCommand.of("script|exists", -3, commands::exist)));
  }

  private static CommandForm form(String name) {
    return new CommandForm(name, -3, true, 0, 0, 0, 2);
  }

  private CompletableFuture<Reply> eval(Session session, List<Bytes> words) {
    return run(session, known(words.get(1)), words);
  }

  private CompletableFuture<Reply> evalLoaded(Session session, List<Bytes> words) {
    LockScript script = loaded.get(OwnCommand.lower(words.get(1)));
    if (script == null) {
      throw new RedisSyntaxException(NOT_LOADED);
    }
    return run(session, script, words);
  }

  private Reply load(Session session, List<Bytes> words) {
    known(words.get(2));
    return out -> out.bulk(LockScript.digest(words.get(2)));
  }

  private LockScript known(Bytes text) {
    LockScript script = LockScript.of(text).orElseThrow(() -> new RedisSyntaxException(NO_SCRIPTS));
    if (loaded.size() >= LOADED_MAX) {
      loaded.clear();
    }
    loaded.put(LockScript.digest(text), script);
    return script;
  }

  private Reply exist(Session session, List<Bytes> words) {
    List<Bytes> digests = words.subList(2, words.size());
    return out -> {
      out.array(digests.size());
      digests.forEach(one -> out.number(loaded.containsKey(OwnCommand.lower(one)) ? 1 : 0));
    };
  }

  /** Behind the script stand the number of keys, the keys, and arguments. */
  private CompletableFuture<Reply> run(Session session, LockScript script, List<Bytes> words) {
    OptionalLong keys = RedisNumbers.whole(words.get(2));
    if (keys.isEmpty()) {
      throw OwnCommand.refused("value is not an integer or out of range");
    }
    if (keys.getAsLong() > words.size() - 3) {
      throw OwnCommand.refused("Number of keys can't be greater than number of args");
    }
    if (keys.getAsLong() != 1 || words.size() < 5) {
      throw OwnCommand.refused("a lock's script has one key, and the owner's value behind it");
    }
    if (!session.user().may(Role.READ) || !session.user().may(Role.WRITE)) {
      throw Refusals.forbidden(session.user(), OwnCommand.lower(words.get(0)));
    }
    Bytes key = RedisSyntax.keys(words.subList(2, 4)).get(0);
    Run run = new Run(script, key, words.subList(4, words.size()));
    return attempt(session, run, ATTEMPTS).thenApply(reply -> out -> out.reply(reply));
  }

  private CompletableFuture<RedisReply> attempt(Session session, Run run, int attempts) {
    if (attempts == 0) {
      throw new RedisSyntaxException(BUSY);
    }
    List<RedisCommand> looks =
        List.of(
            new RedisRead.Get(run.key()),
            new RedisRead.Inspect(run.key(), RedisRead.Trait.EXPIRY_MILLIS),
            new RedisRead.Inspect(run.key(), RedisRead.Trait.REVISION));
    return caller
        .ask(session, new RedisTransaction(Map.of(), looks))
        .thenCompose(found -> change(session, run, ((RedisReply.Array) found).replies(), attempts));
  }

  private CompletableFuture<RedisReply> change(
      Session session, Run run, List<RedisReply> found, int attempts) {
    if (found.get(0) instanceof RedisReply.Error error) {
      throw new RedisSyntaxException(error);
    }
    Optional<RedisCommand> change =
        found.get(0).equals(new RedisReply.Bulk(run.arguments().get(0)))
            ? run.script().change(run.key(), number(found.get(1)), run.arguments())
            : Optional.empty();
    if (change.isEmpty()) {
      return CompletableFuture.completedFuture(NOT_THE_OWNER);
    }
    Map<Bytes, Long> unchanged = Map.of(run.key(), number(found.get(2)));
    return caller
        .ask(session, new RedisTransaction(unchanged, List.of(change.get())))
        .thenCompose(
            done ->
                done instanceof RedisReply.Array all
                    ? CompletableFuture.completedFuture(all.replies().get(0))
                    : attempt(session, run, attempts - 1));
  }

  private static long number(RedisReply reply) {
    return ((RedisReply.Number) reply).number();
  }
}
