package io.raftwood.server.redis.session;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ChannelSet;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.blocking.BlockingCall;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.store.LargeDelete;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.server.client.access.ConnectionUser;
import io.raftwood.server.redis.resp.Request;
import io.raftwood.server.redis.session.LocalCommand.Within;
import java.util.Map;
import java.util.Optional;

/**
 * A parsed request; exactly one of the last three components is present.
 *
 * @param name the command's; empty if there is no such command
 * @param begunNanos when it arrived, in the scale of {@link System#nanoTime}
 * @param database the one that it was parsed for
 * @param data a command for the store
 * @param own a command about the connection or the node
 * @param refusal why it is not executed
 */
public record ParsedRequest(
    String name,
    Request request,
    long begunNanos,
    int database,
    Optional<RedisCommand> data,
    Optional<LocalCommand> own,
    Optional<RedisReply.Error> refusal) {
  /** Parses {@code request}; {@code commands} are those about connection and node. */
  public static ParsedRequest of(
      Request request, Map<String, LocalCommand> commands, long begunNanos, int database) {
    if (request.refusal().isPresent()) {
      return local(request, commands, begunNanos, database);
    }
    String name = Arguments.lower(request.arguments().get(0));
    try {
      Optional<RedisCommand> data =
          LargeDelete.parse(name, request.arguments(), database)
              .or(() -> CommandTable.parse(name, request.arguments(), database));
      if (data.isPresent()) {
        return new ParsedRequest(
            name, request, begunNanos, database, data, Optional.empty(), Optional.empty());
      }
    } catch (RedisSyntaxException e) {
      return refused(name, request, begunNanos, database, e.reply());
    }
    return local(request, commands, begunNanos, database);
  }

  /** Parses {@code request} as one of {@code commands}, never as a data command. */
  public static ParsedRequest local(
      Request request, Map<String, LocalCommand> commands, long begunNanos, int database) {
    if (request.refusal().isPresent()) {
      return refused("", request, begunNanos, database, request.refusal().get());
    }
    String name = Arguments.lower(request.arguments().get(0));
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

  /**
   * This request for the database and the user that {@code session} has now: a {@code SELECT} or an
   * {@code AUTH} may have run since it was parsed.
   */
  public ParsedRequest in(Session session) {
    ParsedRequest bound = in(session.database()).confinedTo(session.user());
    // Clients of Redis Cluster add up the replies of all nodes, and the master's has every channel.
    return name.equals("pubsub") && session.node().replication().master().isPresent()
        ? bound.withoutChannels()
        : bound;
  }

  /** This request for the database {@code selected}, without its user's rights. */
  public ParsedRequest in(int selected) {
    return selected == database || own.isPresent() || name.isEmpty()
        ? this
        : of(request, Map.of(), begunNanos, selected);
  }

  /** Replicas read no user, so a command whose arguments they parse carries its rights. */
  private ParsedRequest confinedTo(ConnectionUser user) {
    if (!user.isAsked() || data.isEmpty() || !(data.get() instanceof GenericCommand generic)) {
      return this;
    }
    return withData(generic.confinedTo(user.databases(), user.channels()));
  }

  private ParsedRequest withoutChannels() {
    return data.isPresent() && data.get() instanceof GenericCommand generic
        ? withData(generic.confinedTo(generic.invocation().allowed(), ChannelSet.NONE))
        : this;
  }

  private ParsedRequest withData(RedisCommand command) {
    return new ParsedRequest(
        name, request, begunNanos, database, Optional.of(command), own, refusal);
  }

  /** The size of the request, with the channels that it carries to the replicas. */
  public long bytes() {
    return request.bytes() + channelBytes();
  }

  int channelBytes() {
    return data.isPresent() && data.get() instanceof GenericCommand generic
        ? generic.invocation().channels().bytes()
        : 0;
  }

  /** A copy of this request that executes {@code command}. */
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

  /** A copy of this request with the arrival time {@code nanos}. */
  public ParsedRequest begunAt(long nanos) {
    return new ParsedRequest(name, request, nanos, database, data, own, refusal);
  }

  /** The database, if this is a valid {@code SELECT}. */
  public Optional<Integer> selects() {
    if (!name.equals("select") || request.arguments().size() != 2) {
      return Optional.empty();
    }
    try {
      return Optional.of(Arguments.database(request.arguments().get(1)));
    } catch (RedisSyntaxException e) {
      return Optional.empty();
    }
  }

  /** Whether this is a blocking command. */
  public boolean blocks() {
    return data.flatMap(BlockingCall::of).isPresent();
  }

  public boolean writes() {
    return data.filter(RedisCommand::writes).isPresent();
  }

  /** Whether the reply contains data. */
  public boolean reads() {
    return !writes() || data.get().repliesWithValue();
  }

  public boolean has(CommandFlag flag) {
    return data.isPresent() && data.get().has(flag);
  }

  /** The key, if this is a {@code GET}. */
  public Optional<Bytes> getsKey() {
    return data.isPresent() && data.get() instanceof RedisRead.Get get
        ? Optional.of(get.key())
        : Optional.empty();
  }

  /** This request, or its refusal if it is too large to be a part of a transaction. */
  public ParsedRequest atomic() {
    return data.flatMap(LargeDelete::atomicRefusal)
        .map(error -> refused(name, request, begunNanos, database, error))
        .orElse(this);
  }

  /** The data command as a part of a transaction, which the replicas run whole. */
  public RedisCommand inTransaction() {
    return lists() ? CommandTable.listingWithin(request.arguments(), database) : data.orElseThrow();
  }

  /** Whether this command scans all keys. */
  public boolean lists() {
    return data.filter(RedisListing.class::isInstance).isPresent();
  }

  /** Whether this request is never batched, because it would delay the others' replies. */
  public boolean isAlone() {
    return lists()
        || blocks()
        || has(CommandFlag.ALL_GROUPS)
        || data.filter(LargeDelete::is).isPresent()
        || data.filter(RedisCommand::readsManyKeys).isPresent();
  }

  /** Whether this request is executed at once even inside a transaction. */
  public boolean isAtOnce() {
    return own.filter(command -> command.within() == Within.AT_ONCE).isPresent();
  }

  /** Whether this request can be batched with {@code first}, its predecessor. */
  public boolean joins(ParsedRequest first) {
    return data.isPresent() && !isAlone() && writes() == first.writes();
  }
}
