package io.raftwood.cluster.growth;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.Sharding;
import io.raftwood.level.Feature;
import io.raftwood.slot.SlotRange;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The pins that unused databases get when a cluster begins with several groups, or first splits.
 * Later splits add none: before feature level 10, to leave a database spread was a choice that left
 * no trace. Pure functions.
 */
public final class DefaultPins {
  private DefaultPins() {}

  /** Those that a new cluster still lacks. No slot depends on which the others have got. */
  public static Map<Integer, Integer> ofNewCluster(ClusterMap map) {
    Map<Integer, Integer> pins = new TreeMap<>();
    if (map.dataGroups().size() > 1
        && map.sharding().splits().isEmpty()
        && !map.sharding().undecided().isEmpty()) {
      List<SlotRange> groups = map.dataGroups().stream().map(GroupRecord::slots).toList();
      place(Sharding.INITIAL.undecided(), groups, pins);
      pins.keySet().retainAll(map.sharding().undecided());
    }
    return pins;
  }

  /** Those for a single split. The later cuts are unknown, so they are spread over all slots. */
  public static Map<Integer, Integer> ofSingleSplit(Survey survey) {
    Map<Integer, Integer> pins = new TreeMap<>(survey.map().sharding().rule().pins());
    List<Integer> due = dueAtSplit(survey);
    place(due, List.of(SlotRange.ALL), pins);
    pins.keySet().retainAll(due);
    return pins;
  }

  /**
   * The databases to pin before the next split. An empty one is in use if requests take it together
   * with another, as {@code MOVE} does.
   */
  static List<Integer> dueAtSplit(Survey survey) {
    Sharding sharding = survey.map().sharding();
    boolean first = survey.map().dataGroups().size() == 1 && sharding.pending().isEmpty();
    return sharding.undecided().stream()
        .filter(database -> first && Feature.HTTP_DATABASES.isEnabledAt(survey.level()))
        .filter(database -> survey.census().of(database).isEmpty())
        .filter(database -> survey.guard().acrossDatabases(database).isEmpty())
        .toList();
  }

  /** Adds each of {@code databases} to {@code pins}, in the part that has the fewest. */
  static void place(List<Integer> databases, List<SlotRange> parts, Map<Integer, Integer> pins) {
    for (int database : databases) {
      SlotRange part =
          Collections.min(parts, Comparator.comparingLong(one -> count(one, pins.values())));
      pins.put(database, freeSlot(part, pins.values()));
    }
  }

  /** Always takes the half with fewer pins, so that later splits spread the databases. */
  static int freeSlot(SlotRange slots, Collection<Integer> taken) {
    int middle = (slots.from() + slots.to()) / 2;
    if (middle == slots.from()) {
      return middle;
    }
    SlotRange lower = new SlotRange(slots.from(), middle);
    SlotRange upper = new SlotRange(middle, slots.to());
    return freeSlot(count(lower, taken) <= count(upper, taken) ? lower : upper, taken);
  }

  private static long count(SlotRange slots, Collection<Integer> taken) {
    return taken.stream().filter(slots::contains).count();
  }
}
