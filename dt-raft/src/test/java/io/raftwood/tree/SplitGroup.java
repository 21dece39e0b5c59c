package io.raftwood.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.backup.ArchivePage;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.kv.machine.SweepMachine;
import io.raftwood.kv.machine.Sweeper;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.redis.machine.RedisMachine;
import io.raftwood.slot.Ownership;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** A data group with all its machines, in memory, that a test takes through splits. */
record SplitGroup(InMemoryRedis store, SlotRule rule) {
  SplitGroup(SlotRule rule) {
    this(
        new InMemoryRedis(
            FeatureLevel.NEWEST,
            new TreeMachine(),
            new SweepMachine(List.of(RedisMachine.TRIM, TreeMachine.TRIM))),
        rule);
  }

  Ownership ownership() {
    return store.applier().ownership();
  }

  boolean isSettled() {
    return store.applier().isSettled(store.tablet());
  }

  void prepare(int cut) {
    store.apply(
        new KernelCommand.PrepareSplit(ownership().slots(), rule, ownership().epoch(), cut)
            .toCommand());
    assertThat(ownership().cut()).isEqualTo(cut);
  }

  /** Goes on as the child or as the parent. */
  void split(boolean child) {
    KernelCommand.Split split =
        new KernelCommand.Split(
            "data-1",
            ownership().cut(),
            rule,
            ownership().epoch() + 1,
            List.of(new PeerId("n1", 1, 0)));
    if (child) {
      StorageBatch batch = store.tablet().newBatch();
      store.applier().becomeChild(batch, 1, split);
      store.tablet().commit(batch);
    } else {
      store.apply(split.toCommand());
    }
    assertThat(ownership().epoch()).isEqualTo(split.epoch());
  }

  void sweep(int rows) {
    store.apply(SweepMachine.command(rows));
    assertThat(store.lastReport()).as("what a sweep reports").isZero();
  }

  /** Does what the housekeeper asks for; how many commands that were. */
  int settle() {
    int commands = 0;
    for (; !isSettled(); commands++) {
      store.apply(new Sweeper().next(store.tablet(), 0).orElseThrow());
    }
    assertThat(new Sweeper().next(store.tablet(), 0)).isEmpty();
    return commands;
  }

  /** The items of all pages. */
  static List<Bytes> items(Function<Bytes, ArchivePage> pages) {
    List<Bytes> items = new ArrayList<>();
    Optional<Bytes> next = Optional.of(Bytes.EMPTY);
    while (next.isPresent()) {
      ArchivePage page = pages.apply(next.get());
      items.addAll(page.items());
      next = page.next();
    }
    return items;
  }

  /** The number of rows in each key space but the kernel's. */
  Map<Integer, Integer> rowCounts() {
    Map<Integer, Integer> counts = new TreeMap<>();
    try (StorageCursor rows =
        store.tablet().scan(new KeyRange(Keyspace.KV.range().from(), Optional.empty()))) {
      while (rows.next()) {
        counts.merge(rows.key().at(0), 1, Integer::sum);
      }
    }
    return counts;
  }
}
