package io.raftwood.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.raft.SlotRange;
import java.util.List;

/**
 * A {@link GenericCommand} as the log or a query has it: the client's arguments, and all else that
 * the outcome depends on beside the stored state.
 *
 * @param arguments the command's name first
 * @param database the one that the connection has selected
 * @param slots those of the group that runs it, for a replica that does not know them
 * @param seed of everything that it chooses at random
 */
public record Invocation(
    List<Bytes> arguments, int database, SlotRange slots, long seed, Mode mode) {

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

  /** The same for a connection that has selected {@code other}. */
  Invocation in(int other) {
    return new Invocation(arguments, other, slots, seed, mode);
  }

  /** The same as it is sent to the group that owns {@code owned}. */
  public Invocation routed(SlotRange owned, long drawnSeed) {
    return new Invocation(arguments, database, owned, drawnSeed, mode);
  }
}
