package io.raftwood.server.redis.session;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.blocking.BlockingCall;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.server.redis.resp.Request;
import io.raftwood.server.redis.session.LocalCommand.Within;
import java.util.Map;
import java.util.Optional;

/**
 * A request as it is understood; one of the last three is there.
 *
 * @param name the command's; empty if there is no such command
 * @param begunNanos when it was there, in the scale of {@link System#nanoTime}
 * @param database the one that it was parsed for
 * @param data what the store is asked
 * @param own a command about the connection or the node
 * @param refusal why it is not carried out
 */
public record ParsedRequest(
    String name,
    Request request,
    long begunNanos,
    int database,
    Optional<RedisCommand> data,
    Optional<LocalCommand> own,
    Optional<RedisReply.Error> refusal) {
  /** Understands {@code request}; {@code commands} are those about connection and node. */
  public static ParsedRequest of(
      Request request, Map<String, LocalCommand> commands, long begunNanos, int database) {
    if (request.refusal().isPresent()) {
      return refused("", request, begunNanos, database, request.refusal().get());
    }
    String name = Arguments.lower(request.arguments().get(0));
    try {
      Optional<RedisCommand> data = CommandTable.parse(name, request.arguments(), database);
      if (data.isPresent()) {
        return new ParsedRequest(
            name, request, begunNanos, database, data, Optional.empty(), Optional.empty());
      }
    } catch (RedisSyntaxException e) {
      return refused(name, request, begunNanos, database, e.reply());
    }
    Optional<LocalCommand> own = Optional.ofNullable(commands.get(name));
    return own.isPresent()
        ? new ParsedRequest(
            name, request, begunNanos, database, Optional.empty(), own, Optional.empty())
        : refused("", request, begunNanos, database, UnknownCommand.reply(request.arguments()));
  }

  private static ParsedRequest refused(
      String name, Request request, long begunNanos, int database, RedisReply.Error refusal) {
    return new ParsedRequest(
        name,
        request,
        begunNanos,
        database,
        Optional.empty(),
        Optional.empty(),
        Optional.of(refusal));
  }

  /** The same in {@code selected}: a {@code SELECT} before it may have run since it was parsed. */
  public ParsedRequest in(int selected) {
    return selected == database || own.isPresent()
        ? this
        : of(request, Map.of(), begunNanos, selected);
  }

  /** The same request, which has {@code command} run for it. */
  public ParsedRequest with(LocalCommand command) {
    return new ParsedRequest(
        name,
        request,
        begunNanos,
        database,
        Optional.empty(),
        Optional.of(command),
        Optional.empty());
  }

  /** The same, as if it had come at {@code nanos}. */
  public ParsedRequest begunAt(long nanos) {
    return new ParsedRequest(name, request, nanos, database, data, own, refusal);
  }

  /** Whether it waits if there is nothing to take. */
  public boolean blocks() {
    return data.flatMap(BlockingCall::of).isPresent();
  }

  /** Whether it may change data. */
  public boolean writes() {
    return data.filter(RedisCommand::writes).isPresent();
  }

  /** Whether it answers with data. */
  public boolean reads() {
    return !writes() || data.get().repliesWithValue();
  }

  /** Whether its entry in the command table has {@code flag}. */
  public boolean has(CommandFlag flag) {
    return data.isPresent() && data.get().has(flag);
  }

  /** Its key, if it is a {@code GET}. */
  public Optional<Bytes> getsKey() {
    return data.isPresent() && data.get() instanceof RedisRead.Get get
        ? Optional.of(get.key())
        : Optional.empty();
  }

  /** Whether it looks at all keys. */
  public boolean lists() {
    return data.filter(RedisListing.class::isInstance).isPresent();
  }

  /** Whether it is carried out without neighbours: others would wait for their answers. */
  public boolean isAlone() {
    return lists()
        || blocks()
        || has(CommandFlag.ALL_GROUPS)
        || data.filter(RedisCommand::readsManyKeys).isPresent();
  }

  /** Whether it is carried out even in the middle of a transaction. */
  public boolean isAtOnce() {
    return own.filter(command -> command.within() == Within.AT_ONCE).isPresent();
  }

  /** Whether it can be carried out together with {@code first}, its predecessor. */
  public boolean joins(ParsedRequest first) {
    return data.isPresent() && !isAlone() && writes() == first.writes();
  }
}
