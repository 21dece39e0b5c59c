package io.raftwood.raft.apply;

import io.raftwood.memory.MemoryMeter;
import io.raftwood.raft.machine.QueryClock;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.StorageSnapshot;
import io.raftwood.storage.StorageView;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The reads of one query, or of the queries of one bundle: each gets its rows and its time from one
 * position of a tablet that moves on. For one thread.
 */
final class QueryReads {
  /** After being overtaken by commits this many times, a reader gets a snapshot. */
  private static final int PINNED_ATTEMPTS = 3;

  private final StorageView tablet;
  private final int level;
  private final Ownership ownership;
  private final LongSupplier committing;
  private final LongSupplier leaderMillis;
  private Position position;
  private boolean outdated;

  /**
   * Reads of {@code tablet}, which was at {@code position} and {@code level} a moment ago.
   *
   * @param committing the index of the last commit that has begun
   * @param leaderMillis see {@link QueryClock}
   */
  QueryReads(
      StorageView tablet,
      Position position,
      int level,
      Ownership ownership,
      LongSupplier committing,
      LongSupplier leaderMillis) {
    this.tablet = tablet;
    this.position = position;
    this.level = level;
    this.ownership = ownership;
    this.committing = committing;
    this.leaderMillis = leaderMillis;
  }

  /** Runs {@code reader} on the rows and time of one position, possibly more than once. */
  <T> T read(Function<QueryContext, T> reader) {
    long memory = MemoryMeter.mark();
    for (int attempt = 0; attempt < PINNED_ATTEMPTS; attempt++) {
      PinnedView pinned = new PinnedView(tablet, position.index(), committing);
      LongSupplier confirmed =
          () -> {
            pinned.confirm();
            return leaderMillis.getAsLong();
          };
      try {
        return read(reader, pinned, confirmed);
      } catch (PinnedView.OvertakenException e) {
        MemoryMeter.reset(memory);
        if (pinned.wantsSnapshot()) {
          break;
        }
        position = Position.read(tablet);
      }
    }
    try (StorageSnapshot moment = tablet.moment()) {
      position = Position.read(moment);
      return read(reader, moment, leaderMillis);
    }
  }

  private <T> T read(Function<QueryContext, T> reader, StorageView view, LongSupplier leader) {
    QueryClock clock = new QueryClock(position.clockMillis(), leader);
    T result = reader.apply(new QueryContext(view, clock, level, ownership));
    outdated |= clock.isOutdated();
    return result;
  }

  /** The log index up to which the tablet had applied, at least, at the last read. */
  long index() {
    return position.index();
  }

  /** Whether a read has shown a record that has expired by the leader's clock. */
  boolean isOutdated() {
    return outdated;
  }

  Ownership ownership() {
    return ownership;
  }
}
