package io.raftwood.watch;

import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.ChangeRing;
import io.raftwood.change.ChangeScan;
import java.time.Duration;
import java.util.Optional;

/** Reads pages of changes from a ring. */
final class ChangePages {
  /** The scan limit of one page, a few milliseconds of work: other readers wait for the thread. */
  private static final long LOOKED_BYTES_MAX = 4 << 20;

  /** A reader that has not returned within this time is considered gone. */
  private static final Duration HOLD = Duration.ofSeconds(10);

  private ChangePages() {}

  /**
   * Where a page has ended.
   *
   * @param last whether there is nothing after it
   */
  record End(ChangePosition next, boolean last) {}

  /** Gets the changes of a page. */
  @FunctionalInterface
  interface Found {
    /** Takes the next one; {@code more} is its {@code Change.more} for this filter. */
    void accept(ChangeScan.Stored change, boolean more);
  }

  /**
   * Passes the changes that match {@code filter} to {@code found} until that has {@code bytesMax}.
   * Whether more of a transaction follows is known only at the next change that is taken, or at the
   * end of the transaction: the scan looks ahead that far.
   */
  static End take(ChangeScan walk, ChangeFilter filter, int bytesMax, Found found) {
    long taken = 0;
    long looked = 0;
    Optional<ChangeScan.Stored> undecided = Optional.empty();
    while (walk.next()) {
      if (takes(filter, walk)) {
        undecided.ifPresent(before -> found.accept(before, true));
        if (isFull(taken, bytesMax, looked)) {
          return new End(walk.place(), false);
        }
        undecided = Optional.of(walk.current());
        taken += walk.bytes();
      }
      looked += walk.bytes();
      if (!walk.more()) {
        undecided.ifPresent(last -> found.accept(last, false));
        undecided = Optional.empty();
      }
      if (undecided.isEmpty() && isFull(taken, bytesMax, looked)) {
        return new End(walk.place().following(), false);
      }
    }
    // A ring never ends inside a transaction, so nothing is undecided here.
    return new End(walk.end(), true);
  }

  /**
   * Has {@code ring} keep what {@code reader} has yet to read, if that wants messages: only nodes
   * read those, and a gap would close all their subscribers.
   */
  static void hold(ChangeRing ring, Object reader, ChangeFilter filter, ChangePosition from) {
    if (filter.kinds().contains(ChangeKind.MESSAGE)) {
      ring.hold(reader, from, HOLD);
    }
  }

  /** Whether {@code filter} takes a change of {@code walk} before {@code until}. */
  static boolean any(ChangeScan walk, ChangeFilter filter, ChangePosition until) {
    while (walk.next() && walk.place().compareTo(until) < 0) {
      if (takes(filter, walk)) {
        return true;
      }
    }
    return false;
  }

  private static boolean takes(ChangeFilter filter, ChangeScan walk) {
    return filter.takes(walk.subject());
  }

  private static boolean isFull(long taken, int bytesMax, long looked) {
    return taken > 0 && taken >= bytesMax || looked >= LOOKED_BYTES_MAX;
  }
}
