package io.raftwood.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.redis.ChannelSet;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.slot.RoutingKey;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import java.util.List;

/**
 * The payload of a {@link GenericCommand} in the log or in a query: the client's arguments, and
 * every other input apart from the stored state.
 *
 * @param arguments the command's name first
 * @param database the one that the connection has selected
 * @param slots the slots of the executing group, for a replica that does not know them
 * @param seed for all random choices of the command
 * @param route routes a command without keys; used for statistics, never for the outcome
 * @param flushable a bit for each database that the receiving node allows to be flushed
 * @param allowed the databases of the client's user
 * @param channels that user's channels, if the command needs them
 * @param json whether a script knows the commands of JSON
 */
public record Invocation(
    List<Bytes> arguments,
    int database,
    SlotRange slots,
    long seed,
    Mode mode,
    Route route,
    int flushable,
    DatabaseSet allowed,
    ChannelSet channels,
    boolean json) {
  /** The slots of a transaction's first key, under both rules. */
  public record Route(int byName, int byTag) implements RoutingKey {
    /** The route of a request without keys. */
    public static final Route FIRST_SLOT = new Route(0, 0);

    public Route {
      if (!SlotRange.ALL.contains(byName) || !SlotRange.ALL.contains(byTag)) {
        throw new IllegalArgumentException("slots " + byName + " and " + byTag);
      }
    }

    public static Route of(Bytes key) {
      return new Route(SlotRule.WHOLE_NAME.slotOf(key), SlotRule.HASH_TAGS.slotOf(key));
    }

    @Override
    public int placement(SlotRule rule) {
      return rule.hashTags() ? byTag : byName;
    }
  }

  /** A restriction under which the command runs. Ordinals are part of the format. */
  public enum Mode {
    /** None. */
    NORMAL,
    /**
     * A query on an I/O thread: if it needs too much work, the reply is {@link RedisErrors#LONG}.
     */
    BRIEF,
    /** A script while disks are full: it is undone if it adds data, except as a worker does. */
    REMOVE_ONLY,
    /** The same at a database's limit, where it may also call {@link CommandFlag#KEEPS_SIZE}. */
    AT_LIMIT;

    /** Whether a script's writes are checked one by one. */
    public boolean isFull() {
      return this == REMOVE_ONLY || this == AT_LIMIT;
    }
  }

  public Invocation {
    arguments = List.copyOf(arguments);
    if (arguments.isEmpty() || database < 0 || database >= KvLimits.DATABASES) {
      throw new IllegalArgumentException(arguments.size() + " arguments, database " + database);
    }
  }

  /** An invocation outside a transaction. */
  public Invocation(List<Bytes> arguments, int database, SlotRange slots, long seed, Mode mode) {
    this(
        arguments,
        database,
        slots,
        seed,
        mode,
        Route.FIRST_SLOT,
        0,
        DatabaseSet.ALL,
        ChannelSet.ALL,
        false);
  }

  Invocation in(int other) {
    return new Invocation(
        arguments, other, slots, seed, mode, route, flushable, allowed, channels, json);
  }

  public Invocation inMode(Mode other) {
    return new Invocation(
        arguments, database, slots, seed, other, route, flushable, allowed, channels, json);
  }

  /** A copy to send to the group that owns the slots {@code owned}. */
  public Invocation routed(SlotRange owned, long drawnSeed, Route by) {
    return new Invocation(
        arguments, database, owned, drawnSeed, mode, by, flushable, allowed, channels, json);
  }

  /** A copy that may flush {@code databases}. */
  public Invocation flushing(int databases) {
    return new Invocation(
        arguments, database, slots, seed, mode, route, databases, allowed, channels, json);
  }

  /** A copy for a confined user. */
  Invocation confinedTo(DatabaseSet databases, ChannelSet usable) {
    return new Invocation(
        arguments, database, slots, seed, mode, route, flushable, databases, usable, json);
  }

  /** A copy whose script knows the commands of JSON. */
  public Invocation withJson() {
    return new Invocation(
        arguments, database, slots, seed, mode, route, flushable, allowed, channels, true);
  }

  public Invocation withArguments(List<Bytes> others) {
    return new Invocation(
        others, database, slots, seed, mode, route, flushable, allowed, channels, json);
  }

  public boolean mayFlush(int other) {
    return (flushable & 1 << other) != 0;
  }
}
