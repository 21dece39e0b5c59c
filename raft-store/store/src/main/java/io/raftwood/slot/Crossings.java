package io.raftwood.slot;

import io.raftwood.slot.CutCounts.Kind;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Counts, for each possible cut, this node's atomic requests that a split there would have refused,
 * until the split guard takes the counts. It counts with and without hash tags, so a change of the
 * rule loses nothing. Takes 16 KiB for each {@link Kind}. Thread-safe.
 */
public final class Crossings {
  private final Supplier<SlotRule> rule;
  private final Map<Kind, Tally> tallies = new HashMap<>();
  private long total;
  private boolean news;

  /** The arrays hold, at each cut, the difference to the number at the cut before. */
  private final class Tally {
    private final long[] requests = new long[Slot.COUNT + 1];
    private final long[] waiting = new long[Slot.COUNT + 1];
    private final BitSet untaken = new BitSet();
    private final BitSet known = new BitSet();

    void add(int from, int to, long count, int waits) {
      requests[from] += count;
      requests[to] -= count;
      waiting[from] += waits;
      waiting[to] -= waits;
      if (waits >= 0) {
        news |= known.nextClearBit(from) < to;
        known.set(from, to);
        untaken.set(from, to);
      }
    }

    void renew() {
      known.clear();
      long calls = 0;
      for (int cut = 0; cut < Slot.COUNT; cut++) {
        calls += waiting[cut];
        if (calls > 0) {
          untaken.set(cut);
        }
      }
    }

    CutCounts counts(Kind kind) {
      long[] sums = requests.clone();
      for (int cut = 1; cut < Slot.COUNT; cut++) {
        sums[cut] += sums[cut - 1];
      }
      return CutCounts.of(kind, cut -> untaken.get(cut) ? sums[cut] : CutCounts.UNSEEN, cut -> 0);
    }
  }

  /** Reports the counts under the cluster's current {@code rule}. */
  public Crossings(Supplier<SlotRule> rule) {
    this.rule = rule;
  }

  /** Counts a request; {@code command} must be from a fixed set of names. */
  public void count(String command, SlotSpan span) {
    add(command, span, 1, 0);
  }

  /** Counts a blocking call, which stays recent until the result is run, once. */
  public Runnable countWaiting(String command, SlotSpan span) {
    add(command, span, 1, 1);
    return () -> add(command, span, 0, -1);
  }

  private void add(String command, SlotSpan span, int count, int waits) {
    for (SlotRule under : SlotSpan.RULES) {
      if (span.canBeParted(under)) {
        Kind kind = new Kind(command, span.databases(), under);
        synchronized (this) {
          Tally tally = tally(kind);
          tally.add(CutCounts.ANY_CUT, CutCounts.ANY_CUT + 1, count, waits);
          tally.add(span.lowest(under) + 1, span.highest(under) + 1, count, waits);
          total += kind.isUnder(rule.get()) ? count : 0;
        }
      }
    }
  }

  /** Tallies are never removed, so a call ends its wait in the one in which it began. */
  private Tally tally(Kind kind) {
    return tallies.computeIfAbsent(kind.among(tallies.keySet()), unused -> new Tally());
  }

  /** Whether {@link #take} has a cut that it has not returned since {@link #renew}. */
  public synchronized boolean hasNews() {
    return news;
  }

  /** Makes the next request of each kind news, and has {@link #take} include the waiting calls. */
  public synchronized void renew() {
    tallies.values().forEach(Tally::renew);
  }

  /** Removes and returns the counts. */
  public synchronized List<CutCounts> take() {
    List<CutCounts> taken = counts();
    for (Tally tally : tallies.values()) {
      Arrays.fill(tally.requests, 0);
      tally.untaken.clear();
    }
    news = false;
    return taken;
  }

  /** Takes back counts that could not be stored. */
  public synchronized void putBack(CutCounts counts) {
    Tally tally = tally(counts.kind());
    counts.runs().forEach(run -> tally.add(run.from(), run.to(), run.count(), 0));
    news = true;
  }

  private synchronized List<CutCounts> counts() {
    return tallies.entrySet().stream()
        .filter(entry -> !entry.getValue().untaken.isEmpty())
        .map(entry -> entry.getValue().counts(entry.getKey()))
        .toList();
  }

  /** The requests with keys in several slots or databases since the process started. */
  public synchronized long total() {
    return total;
  }
}
