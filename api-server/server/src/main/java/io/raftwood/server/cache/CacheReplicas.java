package io.raftwood.server.cache;

import io.raftwood.cache.machine.CacheActivity;
import io.raftwood.cache.machine.CacheKeeper;
import io.raftwood.cache.machine.CacheMachine;
import io.raftwood.cluster.CacheGroup;
import io.raftwood.cluster.CacheMember;
import io.raftwood.cluster.CacheVoter;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.ReplicaDiskSpace;
import io.raftwood.raft.jraft.ReplicaSpec;
import io.raftwood.raft.jraft.SplitHost;
import io.raftwood.server.replica.ReplicaHost;
import io.raftwood.server.settings.ConfigTranslation;
import io.raftwood.storage.StorageException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's replicas of cache groups. Only a group's current epoch runs, and only once the map
 * shows the current cache incarnation, which determines the peer ID. One thread at a time.
 */
final class CacheReplicas {
  private static final Logger LOG = LoggerFactory.getLogger(CacheReplicas.class);

  private final ReplicaHost host;
  private final CacheMemory memory;
  private final CacheActivity activity;
  private final long budget;
  private final Executor thread;
  private final Set<String> running = new TreeSet<>();
  private boolean awaitsSpace;

  /**
   * Replicas in {@code memory} that evict beyond {@code budget} bytes; {@code thread} runs all
   * calls.
   */
  CacheReplicas(
      ReplicaHost host, CacheMemory memory, CacheActivity activity, long budget, Executor thread) {
    this.thread = thread;
    this.host = host;
    this.memory = memory;
    this.activity = activity;
    this.budget = budget;
  }

  /** Starts and stops replicas as {@code map} prescribes for the node {@code self}. */
  void follow(ClusterMap map, String self) {
    Optional<CacheMember> own = registered(map, self);
    if (own.isEmpty()) {
      return;
    }
    stopFormer(map);
    for (CacheGroup group : map.cache().groups()) {
      Optional<GroupRecord> record = map.group(group.name());
      boolean wanted =
          group.epoch() > 0
              && record.isPresent()
              && record.get().runsOn(self, memory.raft(group.name()).hasWholeReplica());
      if (wanted && !awaitsSpace && !running.contains(group.name())) {
        start(map, group, own.get());
      }
    }
  }

  /** Measures free space; true if replicas that stopped for lack of it may restart. */
  boolean look() {
    memory.space().look();
    long free = memory.freeBytes();
    if (free < CacheSpace.STOP_FREE_BYTES) {
      awaitSpace();
    } else if (awaitsSpace && free >= CacheSpace.RESTART_FREE_BYTES) {
      awaitsSpace = false;
      return true;
    }
    return false;
  }

  /** A full cache directory must not end the node, which also hosts data groups. Thread-safe. */
  private void fault(String what, Throwable cause) {
    if (memory.freeBytes() < CacheSpace.FULL_FREE_BYTES) {
      LOG.warn("{}: {}", what, String.valueOf(cause));
      thread.execute(this::awaitSpace);
    } else {
      host.faults().fault(what, cause);
    }
  }

  /** Stops the replicas. To Raft this is a crash: their files stay, and with them their votes. */
  private void awaitSpace() {
    awaitsSpace = true;
    for (String group : running) {
      LOG.warn("cache.directory has no room: stopping the cache's replica until it has");
      try {
        host.stop(group);
      } catch (StorageException e) {
        LOG.warn("{} was not flushed, and will replay its log: {}", group, e.getMessage());
      }
    }
    running.clear();
  }

  private Optional<CacheMember> registered(ClusterMap map, String self) {
    return map.cache().member(self).filter(own -> own.incarnation().equals(memory.incarnation()));
  }

  /**
   * Stops and deletes the replicas of past epochs, but never of a later one: at startup the map may
   * be older than a replica that ran here, whose votes must be kept.
   */
  private void stopFormer(ClusterMap map) {
    Set<String> left = new TreeSet<>(running);
    left.addAll(memory.groups());
    for (String group : left) {
      if (map.cache().groups().stream().anyMatch(now -> now.hasLeftBehind(group))) {
        LOG.info("{} has ended: deleting its replica on this node", group);
        host.stop(group);
        running.remove(group);
        memory.destroy(group);
      }
    }
  }

  /** The groups that have a replica here. */
  Set<String> groups() {
    Set<String> groups = new TreeSet<>(memory.groups());
    groups.removeIf(group -> !memory.raft(group).hasReplica());
    return groups;
  }

  /** Stops the replica of {@code group} and deletes all of it but its vote. */
  void retire(String group) {
    running.remove(group);
    host.retire(group, memory.raft(group), memory.tablets());
  }

  /**
   * Once a founder has been removed, the group has had a leader: its configuration is in the
   * existing logs, and no replica may found it again.
   */
  private void start(ClusterMap map, CacheGroup group, CacheMember own) {
    if (memory.raft(group.name()).isRetiring()) {
      retire(group.name());
    }
    PeerId self = map.peerOf(group.name(), own.node()).orElseThrow();
    boolean founder =
        group.founders().contains(new CacheVoter(own.node(), own.index()))
            && !memory.raft(group.name()).wasRetired()
            && group.founders().stream().allMatch(seat -> map.node(seat.node()).isPresent());
    host.run(
        new ReplicaSpec(
            group.name(),
            map.clusterId(),
            self,
            founder
                ? new ReplicaSpec.Founders(peers(map, group.founders()), List.of())
                : ReplicaSpec.Founders.NONE,
            memory.raft(group.name()),
            memory.tablets(),
            List.of(new CacheMachine(activity)),
            List.of(new CacheKeeper(activity, budget)),
            host.budget(),
            new ReplicaDiskSpace(memory.space()::space, memory.space()::space),
            host.newRing(),
            host.eventBudget().newRing(),
            host::nodeName,
            this::fault,
            SplitHost.NONE),
        ConfigTranslation.cacheGroups(host.settings()));
    running.add(group.name());
    LOG.info("{} runs on this node as {}", group.name(), self);
  }

  private static List<PeerId> peers(ClusterMap map, List<CacheVoter> seats) {
    return seats.stream().map(seat -> peer(map.node(seat.node()).orElseThrow(), seat)).toList();
  }

  private static PeerId peer(NodeRecord node, CacheVoter seat) {
    return new PeerId(node.raft().host(), node.raft().port(), seat.index());
  }

  /**
   * Empties the memory if it holds a vote of {@code epoch}; whether it did. A memory without a vote
   * stays, since it may be about to found the next epoch.
   */
  boolean reset(ClusterMap map, String self, long epoch) {
    Optional<CacheMember> own = registered(map, self);
    boolean votes =
        map.cache().groups().stream()
            .anyMatch(group -> group.epoch() == epoch && own.filter(group::seats).isPresent());
    if (votes) {
      LOG.warn("emptying the cache directory, as requested by an operator");
      forget();
    }
    return votes;
  }

  /** Empties the memory, which then has to be registered anew. */
  void forget() {
    for (String group : running) {
      host.stop(group);
    }
    running.clear();
    memory.forget();
  }
}
