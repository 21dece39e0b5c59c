package io.raftwood.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.raft.RoutingKey;
import io.raftwood.raft.SlotRange;
import io.raftwood.raft.SlotRule;
import java.util.List;

/**
 * A {@link GenericCommand} as the log or a query has it: the client's arguments, and all else that
 * the outcome depends on beside the stored state.
 *
 * @param arguments the command's name first
 * @param database the one that the connection has selected
 * @param slots those of the group that runs it, for a replica that does not know them
 * @param seed of everything that it chooses at random
 * @param route what routes it if it has no keys; only counted, never part of the outcome
 */
public record Invocation(
    List<Bytes> arguments, int database, SlotRange slots, long seed, Mode mode, Route route) {
  /** The slots of a transaction's first key, under both rules. */
  public record Route(int byName, int byTag) implements RoutingKey {
    /** Of a request without any key. */
    public static final Route FIRST_SLOT = new Route(0, 0);

    /** Checks the bounds. */
    public Route {
      if (!SlotRange.ALL.contains(byName) || !SlotRange.ALL.contains(byTag)) {
        throw new IllegalArgumentException("slots " + byName + " and " + byTag);
      }
    }

    /** Those of {@code key}. */
    public static Route of(Bytes key) {
      return new Route(SlotRule.WHOLE_NAME.slotOf(key), SlotRule.HASH_TAGS.slotOf(key));
    }

    @Override
    public int placement(SlotRule rule) {
      return rule == SlotRule.WHOLE_NAME ? byName : byTag;
    }
  }

  /** A restriction under which the command runs. Ordinals are part of the format. */
  public enum Mode {
    /** None. */
    NORMAL,
    /** A query on an I/O thread: if it is much work, the reply is {@link RedisErrors#LONG}. */
    BRIEF,
    /** A script while disks are full: it is undone if it adds data, except as a worker does. */
    REMOVE_ONLY
  }

  /** Copies the list. */
  public Invocation {
    arguments = List.copyOf(arguments);
    if (arguments.isEmpty() || database < 0 || database >= KvLimits.DATABASES) {
      throw new IllegalArgumentException(arguments.size() + " arguments, database " + database);
    }
  }

  /** Outside a transaction. */
  public Invocation(List<Bytes> arguments, int database, SlotRange slots, long seed, Mode mode) {
    this(arguments, database, slots, seed, mode, Route.FIRST_SLOT);
  }

  /** The same for a connection that has selected {@code other}. */
  Invocation in(int other) {
    return new Invocation(arguments, other, slots, seed, mode, route);
  }

  /** The same under another restriction. */
  public Invocation inMode(Mode other) {
    return new Invocation(arguments, database, slots, seed, other, route);
  }

  /** The same as it is sent to the group that owns {@code owned}. */
  public Invocation routed(SlotRange owned, long drawnSeed, Route by) {
    return new Invocation(arguments, database, owned, drawnSeed, mode, by);
  }
}
