package io.raftwood.redis;

import io.raftwood.bytes.Layout;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.redis.DatabaseSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * {@code FLUSHDB}, {@code FLUSHALL} or {@code POST /db/N/flush} in one group.
 *
 * @param ifRedisAlone the default flush of database 0: a marked group refuses it, and it spares the
 *     checkpoints of {@code import --follow}
 * @param eventsMax the group's share of {@link KvLimits#FLUSH_EVENTS_MAX}
 * @param whole whether tables and trees go too; never in database 0
 */
public record FlushCommand(
    DatabaseSet databases, boolean ifRedisAlone, int eventsMax, boolean whole) {
  private static final int IF_REDIS_ALONE = 1;
  private static final int WHOLE = 2;

  public static final Layout<FlushCommand> LAYOUT =
      Layout.inFormat(
          1,
          f -> {
            DatabaseSet databases = f.field(FlushCommand::databases, DatabaseSet.LAYOUT);
            int mode = f.count(FlushCommand::mode, 0, WHOLE);
            f.require(mode != WHOLE || !databases.contains(0), "a whole flush of database 0");
            int eventsMax = f.count(FlushCommand::eventsMax, 0, KvLimits.FLUSH_EVENTS_MAX);
            return new FlushCommand(databases, mode == IF_REDIS_ALONE, eventsMax, mode == WHOLE);
          });

  public FlushCommand {
    if (ifRedisAlone && !databases.equals(DatabaseSet.of(0))) {
      throw new IllegalArgumentException("only database 0 is shared, not " + databases);
    }
  }

  /** A flush of strings and objects. */
  public FlushCommand(DatabaseSet databases, boolean ifRedisAlone, int eventsMax) {
    this(databases, ifRedisAlone, eventsMax, false);
  }

  /** The flush of a single group. */
  public FlushCommand(DatabaseSet databases, boolean ifRedisAlone) {
    this(databases, ifRedisAlone, KvLimits.FLUSH_EVENTS_MAX);
  }

  /** The flush of all that {@code database}, 1 to 15, has in a single group. */
  public static FlushCommand ofWhole(int database) {
    return new FlushCommand(DatabaseSet.of(database), false, KvLimits.FLUSH_EVENTS_MAX, true);
  }

  private int mode() {
    return (whole ? WHOLE : 0) | (ifRedisAlone ? IF_REDIS_ALONE : 0);
  }

  /**
   * This flush for one of several {@code groups}, whose events share a budget on each node. A group
   * may report its {@code keys}, and an equal part of the spare room, since writes go on.
   */
  public FlushCommand shared(long keys, long allKeys, int groups) {
    long spare = eventsMax - allKeys;
    return new FlushCommand(
        databases, ifRedisAlone, spare < 0 ? 0 : (int) (keys + spare / groups), whole);
  }

  /**
   * The flush of {@code databases}, unless a node's setting forbids it. Only the default setting
   * allows the other databases without database 0.
   */
  public static Optional<FlushCommand> allowed(List<Integer> databases, IntPredicate mayFlush) {
    boolean always = databases.stream().allMatch(mayFlush::test);
    DatabaseSet set = DatabaseSet.of(databases.stream().mapToInt(Integer::intValue).toArray());
    return always || databases.equals(List.of(0)) && mayFlush.test(1)
        ? Optional.of(new FlushCommand(set, !always))
        : Optional.empty();
  }

  /** How a flush has ended. Ordinals are part of the format. */
  public enum Status {
    /** The databases are empty; to a query: the flush is allowed. */
    DONE,
    /** Some keys are gone, and it has to be sent again for the rest. */
    UNFINISHED,
    /** Nothing was done: other commands have used up the log entry's budget. */
    CROWDED,
    /** Nothing was done: the group has the mark. */
    SHARED,
    /** Nothing was done: there are too many checkpoints to spare. */
    TOO_MANY_SPARED
  }

  /**
   * A group's result.
   *
   * @param index the log has no command between here and the flush's entry; 0 if nothing was done.
   *     A retry has a later entry, but this result
   * @param keys to a query: how many the flush would remove; else 0
   */
  public record Result(Status status, long index, long keys) {
    public static final Layout<Result> LAYOUT =
        Layout.inFormat(
            1,
            f ->
                new Result(
                    f.oneOf(Result::status, List.of(Status.values())),
                    f.counter(Result::index),
                    f.counter(Result::keys)));
  }
}
