package io.raftwood.server.http.admin;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.GrowthGoal.Target;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.server.http.admin.SlotTable.Item;
import io.raftwood.server.http.admin.SlotTable.Range;
import io.raftwood.slot.SlotRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The translation between slot tables and the cluster map: master1 is a group's first voter,
 * master2 its second. Groups of fewer voters name their only voter twice. A table is the desired
 * state: replicas move accordingly, and a group is split where its hosts differ.
 */
final class SlotTableMap {
  private static final Pattern SHOWN = Pattern.compile("[A-Za-z0-9_.:-]{1,80}");

  private final ClusterMap map;

  /** Translates to and from {@code map}. */
  SlotTableMap(ClusterMap map) {
    this.map = map;
  }

  /** The cluster map as a slot table, one element for each data group. */
  SlotTable table() {
    return new SlotTable(map.dataGroups().stream().map(this::item).toList());
  }

  private Item item(GroupRecord group) {
    List<String> hosts = group.voters().stream().map(this::host).toList();
    return Item.of(
        group.firstSlot(), group.endSlot(), hosts.get(0), hosts.get(Math.min(1, hosts.size() - 1)));
  }

  private String host(String node) {
    return map.node(node).map(found -> found.http().toString()).orElse(node);
  }

  /** Whether {@code table} splits a group, or the cluster is already growing. */
  boolean needsGrowth(SlotTable table) {
    return targets(table).size() > map.dataGroups().size() || map.sharding().isGrowing();
  }

  /** The first two voters of each data group, for a table that splits no group. */
  Map<String, List<String>> firsts(SlotTable table) {
    return targets(table).stream()
        .collect(Collectors.toMap(target -> target.groupIn(map).name(), Target::voters));
  }

  /**
   * The groups that {@code table} asks for, with their first two voters.
   *
   * @throws InvalidTableException when the table breaks a rule, or asks for what cannot be done
   */
  List<Target> targets(SlotTable table) {
    table
        .check()
        .ifPresent(rule -> {
          throw new InvalidTableException(rule);
        });
    for (String host : table.hosts()) {
      node(host);
    }
    List<Range> ranges = table.effective();
    return map.dataGroups().stream().flatMap(group -> targets(group, ranges).stream()).toList();
  }

  private List<Target> targets(GroupRecord group, List<Range> ranges) {
    List<Target> targets = new ArrayList<>();
    for (Range range : ranges) {
      SlotRange slots = new SlotRange(range.start(), range.end()).intersect(group.slots());
      if (!slots.isEmpty()) {
        List<String> hosts = hosts(group, range);
        int last = targets.size() - 1;
        boolean continues = last >= 0 && targets.get(last).voters().equals(hosts);
        int from = continues ? targets.remove(last).slots().from() : slots.from();
        targets.add(new Target(new SlotRange(from, slots.to()), hosts));
      }
    }
    return targets;
  }

  private String node(String host) {
    return map.nodes().stream()
        .filter(node -> node.http().toString().equals(host))
        .map(NodeRecord::name)
        .findFirst()
        .orElseThrow(() -> new InvalidTableException("there is no node " + shown(host)));
  }

  private List<String> hosts(GroupRecord group, Range range) {
    if (!range.first().equals(range.second())) {
      return List.of(node(range.first()), node(range.second()));
    }
    if (group.voters().size() > 1) {
      throw new InvalidTableException("master1 and master2 are the same host");
    }
    return List.of(node(range.first()));
  }

  private static String shown(String host) {
    return SHOWN.matcher(host).matches() ? host : "of that name";
  }
}
