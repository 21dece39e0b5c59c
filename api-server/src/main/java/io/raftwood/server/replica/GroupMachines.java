package io.raftwood.server.replica;

import io.raftwood.backup.Archive;
import io.raftwood.backup.RestoreMachine;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.machine.ClusterMachine;
import io.raftwood.kv.machine.ExpiryPurger;
import io.raftwood.kv.machine.KvMachine;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.kv.machine.RecordMover;
import io.raftwood.kv.machine.SweepMachine;
import io.raftwood.kv.machine.Sweeper;
import io.raftwood.raft.Crossings;
import io.raftwood.raft.SlotSpan;
import io.raftwood.raft.machine.Housekeeper;
import io.raftwood.raft.machine.Machine;
import io.raftwood.raft.machine.RowSweep;
import io.raftwood.redis.machine.RedisMachine;
import io.raftwood.redis.pubsub.Holder;
import io.raftwood.redis.pubsub.machine.SubscriptionMachine;
import io.raftwood.redis.pubsub.machine.SubscriptionPurger;
import io.raftwood.tree.TreeArchive;
import io.raftwood.tree.TreeMachine;
import io.raftwood.tree.TreePurger;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The factory of a group's state machines and of its leader's housekeepers.
 *
 * @param trees counts tree operations
 * @param expiredKeys counts the expired keys that are purged
 * @param isGone whether a node's subscriptions are to be dropped
 * @param scripts is told, by group, the slots that scripts use
 */
public record GroupMachines(
    TreeMetrics trees,
    LongAdder expiredKeys,
    Predicate<Holder> isGone,
    Function<String, BiConsumer<String, SlotSpan>> scripts) {
  /** The backup formats of the data in data groups. */
  public static final List<Archive> ARCHIVES = List.of(new RecordArchive(), new TreeArchive());

  private static final List<RowSweep> TRIMS = List.of(RedisMachine.TRIM, TreeMachine.TRIM);

  /** With a new count of expired keys. */
  public GroupMachines(TreeMetrics trees, Predicate<Holder> isGone) {
    this(trees, new LongAdder(), isGone, group -> (name, span) -> {});
  }

  /** A copy that counts scripts only in groups that {@code self} leads: all replicas run them. */
  public GroupMachines counting(
      Crossings crossings, String self, Function<String, Optional<String>> leaderOf) {
    return new GroupMachines(
        trees,
        expiredKeys,
        isGone,
        group ->
            (name, span) -> {
              if (span.canBeCut() && leaderOf.apply(group).orElse(self).equals(self)) {
                crossings.count(name, span);
              }
            });
  }

  public List<Machine> machines(String group) {
    return group.equals(ClusterMap.META_GROUP)
        ? List.of(new ClusterMachine())
        : List.of(
            new KvMachine(expiredKeys::increment),
            new RedisMachine(scripts.apply(group)),
            new SubscriptionMachine(),
            new TreeMachine(trees.observer(group)),
            new SweepMachine(TRIMS),
            new RestoreMachine(ARCHIVES));
  }

  /** A state machine of each family, except the cache's. */
  public static List<Machine> ofAllFamilies() {
    return List.of(
        new ClusterMachine(),
        new KvMachine(),
        new RedisMachine(),
        new SubscriptionMachine(),
        new TreeMachine(),
        new SweepMachine(TRIMS),
        new RestoreMachine(ARCHIVES));
  }

  List<Housekeeper> housekeepers(String group) {
    return group.equals(ClusterMap.META_GROUP)
        ? List.of()
        : List.of(
            new ExpiryPurger(),
            new TreePurger(),
            new RecordMover(),
            new Sweeper(),
            new SubscriptionPurger(isGone),
            trees.heights(group));
  }
}
