package io.raftwood.slot;

import io.raftwood.bytes.Layout;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * For one kind of atomic request, how many had keys on both sides of each cut.
 *
 * @param runs ascending and disjoint; a cut in none of them has seen no request
 */
public record CutCounts(Kind kind, List<Run> runs) {
  /** No split cuts at slot 0, so that position counts all requests of the kind. */
  public static final int ANY_CUT = 0;

  /** In place of a count: no request was seen. */
  static final long UNSEEN = -1;

  private static final Layout<Run> RUN =
      f ->
          new Run(
              f.count(Run::from, 0, Slot.COUNT - 1),
              f.count(Run::to, 1, Slot.COUNT),
              f.counter(Run::count),
              f.counter(Run::hour));

  public static final Layout<CutCounts> LAYOUT =
      f ->
          new CutCounts(
              f.field(CutCounts::kind, Kind.LAYOUT), f.list(CutCounts::runs, RUN, Slot.COUNT));

  /**
   * Requests that are counted together.
   *
   * @param databases a bit for each database that they use
   * @param rule under which their keys' slots were computed, as if no database were pinned
   */
  public record Kind(String command, int databases, SlotRule rule) {
    /** How many kinds are told apart. The at most 34 of {@link #among} come on top. */
    public static final int MAX = 512;

    public static final Layout<Kind> LAYOUT =
        f ->
            new Kind(
                f.text(Kind::command), f.u16(Kind::databases), f.oneOf(Kind::rule, SlotSpan.RULES));

    public static final int ALL_DATABASES = 0xffff;

    /** This kind if {@code known} has room for it, else a wider one that prevents no less. */
    public Kind among(Set<Kind> known) {
      return known.size() < MAX || known.contains(this)
          ? this
          : new Kind("other", Integer.bitCount(databases) > 1 ? ALL_DATABASES : databases, rule);
    }

    /** Whether these are the counts that hold under {@code current}. */
    public boolean isUnder(SlotRule current) {
      return rule.hashTags() == current.hashTags();
    }

    /** The databases, ascending. */
    public List<Integer> databaseNumbers() {
      return IntStream.range(0, Short.SIZE).filter(n -> (databases & 1 << n) != 0).boxed().toList();
    }
  }

  /**
   * The cuts from {@code from} to before {@code to}, which have the same figures.
   *
   * @param count 0 for calls that were counted earlier, and still wait
   * @param hour of the last request, in replicated time; 0 until the run is stored
   */
  public record Run(int from, int to, long count, long hour) {}

  public CutCounts {
    runs = List.copyOf(runs);
  }

  static CutCounts of(Kind kind, IntToLongFunction counts, IntToLongFunction hours) {
    List<Run> runs = new ArrayList<>();
    int from = 0;
    for (int to = 1; to <= Slot.COUNT; to++) {
      long count = counts.applyAsLong(from);
      long hour = hours.applyAsLong(from);
      if (to == Slot.COUNT || counts.applyAsLong(to) != count || hours.applyAsLong(to) != hour) {
        if (count != UNSEEN) {
          runs.add(new Run(from, to, count, hour));
        }
        from = to;
      }
    }
    return new CutCounts(kind, runs);
  }

  /** The requests with keys both below {@code cut} and from it on. */
  public long across(int cut) {
    return runs.stream()
        .filter(run -> run.from() <= cut && cut < run.to())
        .mapToLong(run -> Math.max(1, run.count()))
        .sum();
  }

  /** Without the cuts whose last request was before {@code hour}. */
  public CutCounts since(long hour) {
    return new CutCounts(kind, runs.stream().filter(run -> run.hour() >= hour).toList());
  }

  /** With the requests of {@code more}, which were seen in {@code hour}. */
  public CutCounts plus(CutCounts more, long hour) {
    long[] counts = new long[Slot.COUNT];
    long[] hours = new long[Slot.COUNT];
    for (Run run : runs) {
      for (int cut = run.from(); cut < run.to(); cut++) {
        counts[cut] = run.count();
        hours[cut] = run.hour();
      }
    }
    for (Run run : more.runs) {
      for (int cut = run.from(); cut < run.to(); cut++) {
        counts[cut] = Math.max(1, counts[cut] + run.count());
        hours[cut] = hour;
      }
    }
    return of(kind, cut -> counts[cut] == 0 ? UNSEEN : counts[cut], cut -> hours[cut]);
  }
}
