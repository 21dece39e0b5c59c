package io.raftwood.server.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.LockScript;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.session.Refusals;
import io.raftwood.server.redis.session.Session;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The scripts of locks that users who may not write have loaded on this node. Libraries load them
 * when they connect. Thread-safe.
 */
public final class NodeScripts {
  /** Above this count all scripts are dropped: clients resend those that they need. */
  private static final int LOADED_MAX = 1000;

  private static final Bytes EVAL = Bytes.utf8("eval");

  private final Map<String, Bytes> texts = new ConcurrentHashMap<>();

  /** {@code SCRIPT LOAD} of a user who may not write. */
  public RespReply loadWithoutStoring(Session session, List<Bytes> arguments) {
    String sha =
        load(arguments.get(2)).orElseThrow(() -> Refusals.forbidden(session.user(), "script"));
    return out -> out.bulk(sha);
  }

  /** Keeps {@code text} and returns its SHA-1; empty if it is not the script of a lock. */
  Optional<String> load(Bytes text) {
    if (!LockScript.isKnown(text)) {
      return Optional.empty();
    }
    String sha = LockScript.digest(text);
    if (texts.size() >= LOADED_MAX && !texts.containsKey(sha)) {
      texts.clear();
    }
    texts.put(sha, text);
    return Optional.of(sha);
  }

  /** {@code command} with {@code EVAL} in place of an {@code EVALSHA} of one of these scripts. */
  RedisCommand withTexts(RedisCommand command) {
    if (texts.isEmpty()) {
      return command;
    }
    // The first EVAL stores the script. More could make a transaction too large for the log.
    Set<String> sent = new HashSet<>();
    return command instanceof RedisTransaction transaction
        ? new RedisTransaction(
            transaction.watched(),
            transaction.calls().stream().map(call -> withText(call, sent)).toList())
        : withText(command, sent);
  }

  private RedisCommand withText(RedisCommand command, Set<String> sent) {
    if (!command.has(CommandFlag.SCRIPT)) {
      return command;
    }
    GenericCommand generic = (GenericCommand) command;
    Invocation old = generic.invocation();
    if (!Arguments.lower(old.arguments().get(0)).equals("evalsha")) {
      return command;
    }
    String sha = Arguments.lower(old.arguments().get(1));
    Bytes text = texts.get(sha);
    if (text == null || !sent.add(sha)) {
      return command;
    }
    List<Bytes> arguments = new ArrayList<>(old.arguments());
    arguments.set(0, EVAL);
    arguments.set(1, text);
    return new GenericCommand(old.withArguments(arguments), generic.keys(), generic.flags());
  }

  /** Makes these scripts count for {@code SCRIPT EXISTS} and {@code SCRIPT FLUSH}. */
  RedisReply amend(RedisCommand command, RedisReply reply) {
    if (texts.isEmpty() || reply instanceof RedisReply.Error) {
      return reply;
    }
    if (command instanceof RedisTransaction transaction && reply instanceof RedisReply.Array all) {
      List<RedisReply> replies = new ArrayList<>();
      for (RedisCommand call : transaction.calls()) {
        replies.add(amend(call, all.replies().get(replies.size())));
      }
      return new RedisReply.Array(replies);
    }
    return command.has(CommandFlag.ALL_GROUPS)
        ? amend(((GenericCommand) command).invocation().arguments(), reply)
        : reply;
  }

  private RedisReply amend(List<Bytes> arguments, RedisReply reply) {
    String name = Arguments.lower(arguments.get(0)) + "|" + Arguments.lower(arguments.get(1));
    if (name.equals("script|flush")) {
      texts.clear();
    }
    if (!name.equals("script|exists")) {
      return reply;
    }
    List<RedisReply> found = new ArrayList<>(((RedisReply.Array) reply).replies());
    for (int i = 0; i < found.size(); i++) {
      if (texts.containsKey(Arguments.lower(arguments.get(2 + i)))) {
        found.set(i, new RedisReply.Number(1));
      }
    }
    return new RedisReply.Array(found);
  }
}
