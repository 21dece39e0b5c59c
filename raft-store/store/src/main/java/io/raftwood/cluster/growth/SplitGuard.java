package io.raftwood.cluster.growth;

import io.raftwood.slot.CutCounts;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import java.time.Duration;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import java.util.function.ToLongFunction;

/**
 * What the cluster remembers of the atomic requests that a split or a pin could break.
 *
 * @param observed the time since it began to remember, or was cleared
 * @param failure why it may lack requests right now; a change must then wait, or be forced
 */
public record SplitGuard(List<CutCounts> counts, Duration observed, Optional<String> failure) {
  /** How long a request is remembered: long enough for monthly jobs. */
  public static final Duration WINDOW = Duration.ofDays(35);

  /** A guard that has stored nothing yet. */
  public static final SplitGuard EMPTY = new SplitGuard(List.of(), Duration.ZERO, Optional.empty());

  public SplitGuard {
    counts = List.copyOf(counts);
  }

  /** A copy that may lack requests, for {@code reason}. */
  public SplitGuard lacking(String reason) {
    return new SplitGuard(
        counts,
        observed,
        Optional.of("the split guard may be incomplete, because " + reason + ": try again"));
  }

  /**
   * The requests that would fail if {@code group} were split at {@code cut}.
   *
   * @param pins the slot of each pinned database
   */
  public List<SeenRequest> brokenAt(
      SlotRange group, int cut, SlotRule rule, IntFunction<OptionalInt> pins) {
    return select(
        rule,
        seen -> {
          List<Integer> databases = seen.kind().databaseNumbers();
          IntSummaryStatistics pinned =
              databases.stream().flatMapToInt(n -> pins.apply(n).stream()).summaryStatistics();
          if (pinned.getCount() == 0) {
            return seen.across(cut);
          }
          if (seen.kind().databases() == CutCounts.Kind.ALL_DATABASES) {
            // These may be requests of any two databases, in any group.
            return seen.across(CutCounts.ANY_CUT);
          }
          // Beside a pinned database, the keys of another one may be anywhere in its group.
          boolean separates =
              pinned.getCount() < databases.size()
                  || (pinned.getMin() < cut && cut <= pinned.getMax());
          return separates && group.contains(pinned.getMin()) && group.contains(pinned.getMax())
              ? seen.across(CutCounts.ANY_CUT)
              : 0;
        });
  }

  /** The requests that used {@code database} together with another one. */
  public List<SeenRequest> acrossDatabases(int database) {
    return all(SlotRule.WHOLE_NAME).stream()
        .filter(seen -> seen.databases().size() > 1 && seen.databases().contains(database))
        .toList();
  }

  /** The requests that some split or pin would break. */
  public List<SeenRequest> all(SlotRule rule) {
    return select(rule, seen -> seen.across(CutCounts.ANY_CUT));
  }

  /** The requests that cross one of {@code cuts} only without hash tags, pins aside. */
  List<SeenRequest> keptTogetherByTags(List<Integer> cuts) {
    return select(
        SlotRule.WHOLE_NAME,
        seen ->
            cuts.stream()
                .mapToLong(cut -> seen.across(cut) - acrossWithTags(seen.kind(), cut))
                .max()
                .orElse(0));
  }

  private long acrossWithTags(CutCounts.Kind kind, int cut) {
    var tagged = new CutCounts.Kind(kind.command(), kind.databases(), SlotRule.HASH_TAGS);
    return counts.stream()
        .filter(seen -> seen.kind().equals(tagged))
        .mapToLong(seen -> seen.across(cut))
        .sum();
  }

  private List<SeenRequest> select(SlotRule rule, ToLongFunction<CutCounts> count) {
    return counts.stream()
        .filter(seen -> seen.kind().isUnder(rule))
        .map(seen ->
            new SeenRequest(
                seen.kind().command(), seen.kind().databaseNumbers(), count.applyAsLong(seen)))
        .filter(seen -> seen.count() > 0)
        .toList();
  }

  /** What an operator should know before relying on a guard that has not seen a whole window. */
  public Optional<String> warning() {
    if (failure.isPresent() || observed.compareTo(WINDOW) >= 0) {
      return failure;
    }
    String time = observed.toDays() >= 2 ? observed.toDays() + " days" : observed.toHours() + " h";
    return Optional.of(
        ("the split guard has recorded requests for %s, not %d days (it starts again when it is"
                + " cleared): a split may break jobs that have not"
                + " run in that time")
            .formatted(observed.toHours() == 0 ? "less than an hour" : time, WINDOW.toDays()));
  }
}
