package io.raftwood.server.admin;

import io.raftwood.admin.Alarm;
import io.raftwood.admin.NodeHealth;
import io.raftwood.cluster.CacheGroup;
import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.ReplicaStatus.Role;
import io.raftwood.raft.jraft.ContainedExceptions.Step;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.server.disk.DiskGuard;
import io.raftwood.server.replica.ReplicaHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Alarms for nodes that are down or report low disk space, groups that reject writes here for lack
 * of space, a cache that cannot start, and replicas that have contained an exception or are
 * quarantined.
 *
 * @param cacheExpected whether the cache should be running by now
 * @param history why this node has dropped history early, if it has
 */
public record NodeAlarms(
    ClusterDirectory cluster,
    ReplicaHost replicas,
    String self,
    DiskGuard disk,
    BooleanSupplier cacheExpected,
    Supplier<Optional<String>> history) {
  /** The current alarms, given the health of all {@code nodes}. */
  public List<Alarm> alarms(List<NodeHealth> nodes) {
    List<Alarm> alarms = new ArrayList<>();
    for (NodeHealth node : nodes) {
      boolean here = node.node().equals(self);
      String space = here ? disk.reason() : disk.reasons().of(node.figures());
      if (!node.up() && !here) {
        // Alerts count these against the majority. A standby has an alarm of its own.
        cluster
            .node(node.node())
            .filter(known -> !known.isStandby())
            .ifPresent(_ -> alarms.add(down(node, space)));
      } else if (node.figures().space() != DiskSpace.AMPLE) {
        alarms.add(new Alarm("disk:" + node.node(), space));
      }
    }
    for (JRaftGroup group : replicas.replicas()) {
      DiskSpace space = group.gate().space();
      if (space.atMost(DiskSpace.FULL) && group.status().role() == Role.LEADER) {
        alarms.add(writes(group.group(), space, nodes));
      }
      if (group.snapshots().awaitsSpace()) {
        alarms.add(new Alarm("compaction:" + group.group(), "waits for disk space on " + self));
      }
      exception(group).ifPresent(alarms::add);
    }
    for (String group : replicas.quarantined()) {
      alarms.add(
          new Alarm(
              "divergence:" + group,
              self
                  + " has diverged from the majority and does not serve this group: stop it"
                  + " and run 'raftwood wipe'"));
    }
    history.get().ifPresent(why -> alarms.add(new Alarm("history:" + self, why)));
    if (cacheExpected.getAsBoolean()) {
      cluster.map().map(NodeAlarms::cache).ifPresent(alarms::addAll);
    }
    return alarms;
  }

  /** Alarms for stopped cache groups of which too few voters have registered a cache directory. */
  static List<Alarm> cache(ClusterMap map) {
    CacheRoster roster = map.cache();
    List<Alarm> alarms = new ArrayList<>();
    for (CacheGroup group : roster.groups()) {
      List<String> voters = map.group(group.name()).map(GroupRecord::voters).orElse(List.of());
      if (roster.lost(group) && roster.founders(voters).isEmpty()) {
        List<String> without =
            voters.stream().filter(node -> roster.member(node).isEmpty()).toList();
        alarms.add(
            new Alarm(
                "cache:" + group.base(),
                "cannot start, so cache requests are rejected: there is no memory file system"
                    + " for it on "
                    + String.join(", ", without)));
      }
    }
    return alarms;
  }

  private static Optional<Alarm> exception(JRaftGroup group) {
    List<String> said = new ArrayList<>();
    group.contained().recent().ifPresent(said::add);
    if (group.contained().step() != Step.NONE) {
      said.add("the audit of this replica is in progress");
    }
    return said.isEmpty()
        ? Optional.empty()
        : Optional.of(new Alarm("exception:" + group.group(), String.join("; ", said)));
  }

  /** Mentions disk space if it was low: that may be why the node ended. */
  static Alarm down(NodeHealth node, String space) {
    long seconds = Duration.ofMillis(node.ageMillis()).toSeconds();
    return new Alarm(
        "down:" + node.node(),
        "no report for "
            + seconds
            + " s"
            + (node.figures().space() == DiskSpace.AMPLE ? "" : "; its disk was " + space));
  }

  private Alarm writes(String group, DiskSpace space, List<NodeHealth> nodes) {
    return new Alarm(
        "writes:" + group,
        CacheRoster.names(group)
            ? "writes that add data are rejected, because cache.directory is full on " + self
            : refused(space, full(group, nodes)));
  }

  private List<String> full(String group, List<NodeHealth> nodes) {
    List<String> voters =
        cluster.map().flatMap(map -> map.group(group)).map(GroupRecord::voters).orElse(List.of());
    return nodes.stream()
        .filter(node -> node.up() && node.figures().space().atMost(DiskSpace.FULL))
        .map(NodeHealth::node)
        .filter(voters::contains)
        .toList();
  }

  static String refused(DiskSpace space, List<String> full) {
    String disks = full.stream().collect(Collectors.joining(", ", "the disks of ", ""));
    return (space == DiskSpace.EXHAUSTED
            ? "all writes are rejected, including deletes"
            : "writes that add data are rejected, deletes still work")
        + ", because disk space is low"
        + (full.isEmpty() ? "" : ": see " + disks);
  }
}
