package io.raftwood.server.replica;

import io.raftwood.backup.Archive;
import io.raftwood.backup.BackupStatusMachine;
import io.raftwood.backup.RestoreMachine;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.machine.ClusterMachine;
import io.raftwood.cluster.machine.GuardMachine;
import io.raftwood.cluster.machine.LimitMachine;
import io.raftwood.kv.machine.DatabaseMachine;
import io.raftwood.kv.machine.EvictionMachine;
import io.raftwood.kv.machine.ExpiryPurger;
import io.raftwood.kv.machine.KeyLimitMachine;
import io.raftwood.kv.machine.KvMachine;
import io.raftwood.kv.machine.MeasurementMachine;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.kv.machine.RecordMover;
import io.raftwood.kv.machine.SweepMachine;
import io.raftwood.kv.machine.Sweeper;
import io.raftwood.kv.redis.ExpiryCounts;
import io.raftwood.raft.machine.Housekeeper;
import io.raftwood.raft.machine.Machine;
import io.raftwood.raft.machine.RowSweep;
import io.raftwood.redis.machine.FlushMachine;
import io.raftwood.redis.machine.RedisMachine;
import io.raftwood.redis.machine.script.LibraryArchive;
import io.raftwood.redis.pubsub.Holder;
import io.raftwood.redis.pubsub.machine.SubscriptionMachine;
import io.raftwood.redis.pubsub.machine.SubscriptionPurger;
import io.raftwood.slot.Crossings;
import io.raftwood.tree.TreeArchive;
import io.raftwood.tree.TreeMachine;
import io.raftwood.tree.TreePurger;
import io.raftwood.tree.structure.TreeInventory;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The factory of a group's state machines and of its leader's housekeepers.
 *
 * @param trees counts tree operations
 * @param expired counts the expired keys and fields that are purged
 * @param isGone whether a node's subscriptions are to be dropped
 * @param redis makes the Redis state machine of a group
 */
public record GroupMachines(
    TreeMetrics trees,
    ExpiryCounts expired,
    Predicate<Holder> isGone,
    Function<String, RedisMachine> redis) {
  /** The backup formats of the data in data groups. */
  public static final List<Archive> ARCHIVES =
      List.of(new RecordArchive(), new TreeArchive(), new LibraryArchive());

  private static final List<RowSweep> TRIMS = List.of(RedisMachine.TRIM, TreeMachine.TRIM);

  /** With new counts of expiries. */
  public GroupMachines(TreeMetrics trees, Predicate<Holder> isGone) {
    this(trees, new ExpiryCounts(), isGone, group -> new RedisMachine());
  }

  /**
   * A copy that counts the keys of scripts. One in the log counts only where this node {@code
   * leads}: every replica runs it, and again after a restart.
   */
  public GroupMachines counting(Crossings crossings, Predicate<String> leads) {
    return new GroupMachines(
        trees,
        expired,
        isGone,
        group ->
            new RedisMachine(
                (name, span) -> {
                  if (leads.test(group)) {
                    crossings.count(name, span);
                  }
                },
                crossings::count,
                expired));
  }

  public List<Machine> machines(String group) {
    return group.equals(ClusterMap.META_GROUP)
        ? ofMeta()
        : ofData(
            new KvMachine(expired), redis.apply(group), new TreeMachine(trees.observer(group)));
  }

  /** A state machine of each family, except the cache's. */
  public static List<Machine> ofAllFamilies() {
    List<Machine> data = ofData(new KvMachine(), new RedisMachine(), new TreeMachine());
    return Stream.concat(ofMeta().stream(), data.stream()).toList();
  }

  private static List<Machine> ofMeta() {
    return List.of(
        new ClusterMachine(), new GuardMachine(), new LimitMachine(), new BackupStatusMachine());
  }

  /** The arguments are those that report to a node's metrics. */
  private static List<Machine> ofData(KvMachine records, RedisMachine redis, TreeMachine trees) {
    return List.of(
        records,
        new DatabaseMachine(records),
        redis,
        new FlushMachine(),
        new EvictionMachine(),
        new MeasurementMachine(),
        new KeyLimitMachine(),
        new SubscriptionMachine(),
        trees,
        new DatabaseMachine(trees),
        new SweepMachine(TRIMS, new TreeInventory()),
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
