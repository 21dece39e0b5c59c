package io.raftwood.cluster.growth;

import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.GrowthGoal;
import io.raftwood.cluster.Sharding;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ShardingCommand;
import io.raftwood.slot.SlotRange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The pins that growth sets or moves before its next split. They follow from a survey alone, and
 * once they are set the plan is empty, however the sizes of the databases in use change.
 */
public final class PinPlan {
  private final Survey survey;
  private final Map<Integer, Integer> present;
  private final Map<Integer, Integer> pins;
  private final List<Integer> unused = new ArrayList<>();

  /** The plan for the goal in the map of {@code survey}. */
  public PinPlan(Survey survey) {
    this.survey = survey;
    this.present = survey.map().sharding().rule().pins();
    this.pins = new TreeMap<>(present);
    survey.map().sharding().goal().ifPresent(this::plan);
  }

  /** The new slot of each database whose pin is set or moved. */
  public Map<Integer, Integer> changes() {
    Map<Integer, Integer> changes = new TreeMap<>(pins);
    changes.entrySet().removeAll(present.entrySet());
    return changes;
  }

  /** The survey as it will be with these pins. */
  public Survey applied() {
    Sharding sharding = survey.map().sharding();
    return survey.on(
        survey.map().with(sharding.withRule(sharding.rule().withPins(pins, Set.of()))));
  }

  /** The command for the chosen pins among the changes, or else for the default ones. */
  Optional<ClusterCommand> command() {
    Sharding sharding = survey.map().sharding();
    Map<Integer, Integer> chosen = changes();
    chosen.keySet().removeIf(n -> unused.contains(n) || sharding.hasDefaultPin(n));
    if (!chosen.isEmpty()) {
      return Optional.of(new ShardingCommand.SetPins(chosen, Set.of()));
    }
    return Optional.of(changes())
        .filter(defaults -> !defaults.isEmpty())
        .map(defaults -> new ShardingCommand.SetDefaultPins(defaults, Set.of(), sharding));
  }

  /** Whether it takes databases for unused, which only a complete census can tell. */
  boolean pinsUnused() {
    return !unused.isEmpty();
  }

  /** A line for each change, but one for all new default pins. */
  public List<String> steps() {
    List<String> steps = new ArrayList<>();
    changes().keySet().stream()
        .filter(n -> !unused.contains(n))
        .map(this::text)
        .forEach(steps::add);
    if (pinsUnused()) {
      steps.add("pin the unused databases by default: " + GrowthAdvice.joined(unused));
    }
    return steps;
  }

  private String text(int database) {
    String place = "database " + database + " to slot " + pins.get(database);
    if (present.containsKey(database)) {
      return "move the pin of " + place;
    }
    return allSeen()
        .filter(seen -> seen.databases().equals(List.of(database)))
        .map(SeenRequest::command)
        .sorted()
        .collect(Collectors.joining(", ", "pin " + place + ", for ", ""));
  }

  private void plan(GrowthGoal goal) {
    Comparator<Integer> bySize = Comparator.comparingLong(survey::databaseBytes);
    List<Integer> wanted =
        endangered(goal)
            .filter(SeenRequest::isPinnable)
            .map(seen -> seen.databases().get(0))
            .filter(database -> !present.containsKey(database))
            .filter(database -> goal.forced() || isIndependent(database))
            .distinct()
            .sorted(bySize.reversed().thenComparing(Comparator.naturalOrder()))
            .toList();
    for (int database : wanted) {
      survey.map().dataGroups().stream()
          .filter(group -> survey.hasAllKeys(group, database))
          .flatMap(group -> parts(goal, group).stream())
          .min(byLoad(this::isInUse))
          .ifPresent(part -> pins.put(database, freeSlot(part)));
    }
    for (GroupRecord group : survey.map().dataGroups()) {
      List<SlotRange> parts = parts(goal, group);
      // Databases in use are spread first: empty ones must not make a group look as if it had load.
      level(parts, this::isInUse, this::isInUse);
      level(parts, database -> !isInUse(database), database -> true);
    }
    if (goal.targets().size() > 1) {
      DefaultPins.dueAtSplit(survey).stream()
          .filter(n -> !pins.containsKey(n))
          .forEach(unused::add);
      DefaultPins.place(
          unused, goal.targets().stream().map(GrowthGoal.Target::slots).toList(), pins);
    }
  }

  private boolean isInUse(int database) {
    return !survey.census().of(database).isEmpty()
        || allSeen().anyMatch(seen -> seen.databases().contains(database));
  }

  /**
   * The first split scatters a database's keys, after which it cannot be pinned. So until then a
   * request counts even if its keys happen to lie between two of the planned cuts.
   */
  private Stream<SeenRequest> endangered(GrowthGoal goal) {
    List<GroupRecord> groups = survey.map().dataGroups();
    return groups.size() == 1 && goal.targets().size() > 1
        ? allSeen()
        : groups.stream()
            .flatMap(group -> goal.cutsOf(group).stream())
            .flatMap(cut -> survey.brokenAt(cut).stream());
  }

  private Stream<SeenRequest> allSeen() {
    return survey.guard().all(survey.map().sharding().rule()).stream();
  }

  /**
   * Moves the pins of {@code moving} databases between the future parts of one group, until the
   * numbers of {@code counted} ones differ by one at most.
   */
  private void level(List<SlotRange> parts, Predicate<Integer> moving, Predicate<Integer> counted) {
    List<Integer> movable = new ArrayList<>();
    parts.forEach(part -> pinnedIn(part, moving).filter(this::isMovable).forEach(movable::add));
    movable.sort(Comparator.comparingLong(survey::databaseBytes).reversed());
    for (boolean moved = true; moved; ) {
      moved = false;
      for (int database : movable) {
        SlotRange to = Collections.min(parts, byLoad(counted));
        long sharing =
            parts.stream()
                .filter(part -> part.contains(pins.get(database)))
                .flatMap(part -> pinnedIn(part, counted))
                .count();
        if (sharing > pinnedIn(to, counted).count() + 1) {
          pins.put(database, freeSlot(to));
          moved = true;
        }
      }
    }
  }

  /** An operator gives databases one slot to keep them together. */
  private boolean isMovable(int database) {
    return isIndependent(database) && Collections.frequency(pins.values(), pins.get(database)) == 1;
  }

  private int freeSlot(SlotRange part) {
    return IntStream.range(part.from(), part.to())
        .filter(slot -> !pins.containsValue(slot))
        .findFirst()
        .orElse(part.from());
  }

  private boolean isIndependent(int database) {
    return survey.guard().acrossDatabases(database).isEmpty();
  }

  /** The number of databases comes first: a busy queue is nearly empty. */
  private Comparator<SlotRange> byLoad(Predicate<Integer> counted) {
    return Comparator.<SlotRange>comparingLong(part -> pinnedIn(part, counted).count())
        .thenComparingLong(part -> pinnedIn(part, counted).mapToLong(survey::databaseBytes).sum());
  }

  private Stream<Integer> pinnedIn(SlotRange part, Predicate<Integer> among) {
    return pins.keySet().stream().filter(n -> part.contains(pins.get(n)) && among.test(n));
  }

  private static List<SlotRange> parts(GrowthGoal goal, GroupRecord group) {
    return goal.targets().stream()
        .map(GrowthGoal.Target::slots)
        .filter(slots -> group.owns(slots.from()))
        .toList();
  }
}
