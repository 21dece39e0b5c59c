package io.raftwood.cluster.growth;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.Sharding;
import io.raftwood.cluster.placement.PlanRefusedException;
import io.raftwood.slot.SlotRange;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * Where the keys, tables and trees of each database are. Methods throw {@link
 * PlanRefusedException}.
 *
 * @param usages only those with data
 * @param unavailable the groups that have not replied
 */
public record Census(ClusterMap map, List<DatabaseUsage> usages, List<String> unavailable) {
  public Census {
    usages = List.copyOf(usages);
    unavailable = List.copyOf(unavailable);
  }

  public List<DatabaseUsage> of(int database) {
    return usages.stream().filter(usage -> usage.database() == database).toList();
  }

  /** The group to which {@code database} is pinned. */
  public Optional<GroupRecord> homeOf(int database) {
    OptionalInt pin = map.sharding().rule().pinOf(database);
    return map.dataGroups().stream()
        .filter(group -> pin.stream().anyMatch(group.slots()::contains))
        .findFirst();
  }

  /** The slot for a pin of {@code database} in {@code group}, or in the one that suits it. */
  public int slotFor(int database, Optional<String> group) {
    Optional<GroupRecord> chosen = group.map(this::dataGroup);
    Sharding sharding = map.sharding();
    // A repeated request must ask for the same slot.
    return Stream.of(sharding.wantedRule(), sharding.rule())
        .flatMapToInt(rule -> rule.pinOf(database).stream())
        .filter(slot -> chosen.isEmpty() || chosen.get().slots().contains(slot))
        .findFirst()
        .orElseGet(() ->
            DefaultPins.freeSlot(
                chosen.orElseGet(() -> groupFor(database)).slots(),
                sharding.rule().pins().values()));
  }

  private GroupRecord dataGroup(String name) {
    return map.group(name)
        .filter(found -> !found.slots().isEmpty())
        .orElseThrow(() -> new PlanRefusedException("there is no data group of that name"));
  }

  private GroupRecord groupFor(int database) {
    List<String> holders = of(database).stream().map(DatabaseUsage::group).toList();
    if (holders.size() > 1) {
      throw new PlanRefusedException(
          "database %d has data in %d groups, and a pin moves none: export it, empty it, pin it and import it again"
              .formatted(database, holders.size()));
    }
    if (!unavailable.isEmpty()) {
      throw new PlanRefusedException(
          unavailable.get(0) + " is unavailable, and may have data of database " + database);
    }
    return holders.isEmpty()
        ? Collections.min(
            map.dataGroups(),
            Comparator.comparingLong((GroupRecord group) -> pinsIn(group.slots()))
                .thenComparingLong(this::bytesOf))
        : dataGroup(holders.get(0));
  }

  private long pinsIn(SlotRange slots) {
    return map.sharding().rule().pins().values().stream().filter(slots::contains).count();
  }

  private long bytesOf(GroupRecord group) {
    return usages.stream()
        .filter(usage -> usage.group().equals(group.name()))
        .mapToLong(DatabaseUsage::bytes)
        .sum();
  }
}
