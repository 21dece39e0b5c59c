package io.raftwood.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.backup.Archive;
import io.raftwood.backup.RestoreCommand;
import io.raftwood.backup.RestoreMachine;
import io.raftwood.backup.RestoreResult;
import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.ReplicatedKvGroups;
import io.raftwood.kv.machine.DatabaseMachine;
import io.raftwood.kv.machine.ExpiryPurger;
import io.raftwood.kv.machine.KvMachine;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.kv.machine.RuleCheck;
import io.raftwood.kv.machine.SweepMachine;
import io.raftwood.kv.machine.Sweeper;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.apply.EntryApplier;
import io.raftwood.raft.apply.Position;
import io.raftwood.raft.apply.QueryRunner;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.machine.Machine;
import io.raftwood.redis.machine.FlushMachine;
import io.raftwood.redis.machine.RedisMachine;
import io.raftwood.slot.RoutingKey;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageSnapshot;
import io.raftwood.storage.StorageView;
import io.raftwood.tree.structure.TreeInventory;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Data groups of the real machines, without Raft, that split, change their pins and restore. */
final class InMemoryCluster implements GroupClient, ReplicatedKvGroups.Client {
  static final List<Archive> ARCHIVES = List.of(new RecordArchive(), new TreeArchive());

  private static final List<String> NODES = List.of("n1");
  private static final Bytes RESTORE_ID = Bytes.wrap(new byte[RestoreCommand.ID_BYTES]);

  private final NavigableMap<Integer, Replica> bySlot = new TreeMap<>();
  private SlotRule rule;
  private int epoch = 1;
  private long clockMillis;

  /** Empty groups that begin at {@code firstSlots}. */
  InMemoryCluster(SlotRule rule, long clockMillis, List<Integer> firstSlots) {
    this.rule = rule;
    this.clockMillis = clockMillis;
    for (int i = 0; i < firstSlots.size(); i++) {
      int end = i + 1 < firstSlots.size() ? firstSlots.get(i + 1) : Slot.COUNT;
      Replica replica = new Replica();
      bySlot.put(firstSlots.get(i), replica);
      replica.apply(new KernelCommand.RaiseLevel(FeatureLevel.NEWEST).toCommand());
      replica.adopt(new SlotRange(firstSlots.get(i), end));
    }
  }

  long clockMillis() {
    return clockMillis;
  }

  void pass(long millis) {
    clockMillis += millis;
  }

  /** The rows of each group. */
  List<StorageView> views() {
    return bySlot.values().stream().<StorageView>map(replica -> replica.tablet).toList();
  }

  /** Lets each housekeeper of each group take a small step; returns whether any had work. */
  boolean tidy() {
    boolean busy = false;
    for (Replica replica : bySlot.values()) {
      List<Optional<Command>> due =
          List.of(
              new Sweeper().next(replica.tablet, clockMillis).map(_ -> SweepMachine.command(7)),
              new ExpiryPurger().next(replica.tablet, clockMillis),
              new TreePurger().next(replica.tablet, clockMillis));
      due.forEach(command -> command.ifPresent(replica::apply));
      busy |= due.stream().anyMatch(Optional::isPresent);
    }
    return busy;
  }

  boolean isSettled() {
    return bySlot.values().stream().allMatch(one -> one.applier.isSettled(one.tablet));
  }

  void prepareSplit(int cut) {
    Replica parent = owner(cut);
    parent.apply(new KernelCommand.PrepareSplit(parent.slots(), rule, epoch, cut).toCommand());
  }

  /** Finishes the split that was prepared, once the groups are settled. */
  void split(int cut) {
    Replica parent = owner(cut);
    Replica child = new Replica();
    KernelCommand.Split split =
        new KernelCommand.Split(
            child.tablet.group(), cut, rule, ++epoch, List.of(new PeerId("n1", 1, 0)));
    StorageBatch seed = child.tablet.newBatch();
    try (StorageCursor rows = parent.tablet.scan(KeyRange.ALL)) {
      while (rows.next()) {
        seed.put(rows.key(), rows.value());
      }
    }
    child.applier.load(seed);
    child.applier.becomeChild(seed, 1, split);
    child.tablet.commit(seed);
    parent.apply(split.toCommand());
    assertThat(parent.slots().to()).isEqualTo(cut);
    bySlot.put(cut, child);
    bySlot.values().forEach(replica -> replica.adopt(replica.slots()));
  }

  /** Changes the rule unless a group finds an obstacle; returns that, or an empty text. */
  String change(SlotRule next) {
    for (Replica replica : bySlot.values()) {
      Bytes from = Bytes.EMPTY;
      do {
        Bytes reply = replica.ask(new RuleCheck(replica.slots(), next, from).toQuery());
        RuleCheck.Page page = RuleCheck.Page.LAYOUT.decode(reply);
        if (!page.obstacle().isEmpty()) {
          return page.obstacle();
        }
        from = page.next();
      } while (!from.isEmpty());
    }
    rule = next;
    epoch++;
    bySlot.values().forEach(replica -> replica.adopt(replica.slots()));
    return "";
  }

  /** The items of {@code archive}, group after group. */
  List<Bytes> backup(Archive archive) {
    return views().stream()
        .flatMap(view -> SplitGroup.items(after -> archive.pageAsStored(view, after, 300)).stream())
        .toList();
  }

  /** A cluster of other groups, into which each item of this one was restored twice. */
  InMemoryCluster restored(List<Integer> firstSlots) {
    InMemoryCluster target = new InMemoryCluster(rule, clockMillis, firstSlots);
    long revision =
        bySlot.values().stream()
            .mapToLong(one -> one.applier.position().revision())
            .max()
            .orElseThrow();
    for (int slot : firstSlots) {
      target.owner(slot).apply(new KernelCommand.Raise(revision, clockMillis).toCommand());
      target.restore(slot, new RestoreCommand.Begin(RESTORE_ID));
    }
    for (Archive archive : ARCHIVES) {
      for (Bytes item : backup(archive)) {
        target.restore(
            archive.slotOf(item, rule),
            new RestoreCommand.Put(
                RESTORE_ID, RestoreRule.RESTORE, archive.family(), List.of(item, item)));
      }
    }
    firstSlots.forEach(slot -> target.restore(slot, new RestoreCommand.End(RESTORE_ID)));
    return target;
  }

  private void restore(int slot, RestoreCommand command) {
    Bytes result = owner(slot).apply(Command.of(Family.RESTORE.id(), command.encode()));
    assertThat(RestoreResult.decode(result).status()).isEqualTo(RestoreResult.Status.DONE);
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> write(
      RoutingKey key, int family, Bytes command, RequestOptions options) {
    return replied(owner(key.placement(rule)).apply(Command.of(family, command)));
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> read(
      RoutingKey key, Query query, RequestOptions options) {
    return replied(owner(key.placement(rule)).ask(query));
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> read(
      String group, Query query, RequestOptions options) {
    return replied(
        bySlot.values().stream()
            .filter(one -> one.tablet.group().equals(group))
            .findFirst()
            .orElseThrow()
            .ask(query));
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> readReplica(
      String node, String group, Query query, RequestOptions options) {
    return read(group, query, options);
  }

  private static CompletableFuture<Replicated<Bytes>> replied(Bytes reply) {
    return CompletableFuture.completedFuture(new Replicated<>(reply, 1, false));
  }

  @Override
  public List<KvGroups.Group> groups() {
    return bySlot.values().stream()
        .map(one -> new KvGroups.Group(one.tablet.group(), one.slots(), NODES))
        .toList();
  }

  @Override
  public SlotRule rule() {
    return rule;
  }

  @Override
  public List<String> nodes() {
    return NODES;
  }

  private Replica owner(int slot) {
    return bySlot.floorEntry(slot).getValue();
  }

  private final class Replica {
    private final InMemoryTablet tablet = new InMemoryTablet("data-" + bySlot.size());
    private final TreeMachine trees = new TreeMachine();
    private final List<Machine> machines =
        List.of(
            new KvMachine(),
            new DatabaseMachine(new KvMachine()),
            trees,
            new DatabaseMachine(trees),
            new RedisMachine(),
            new FlushMachine(),
            new RestoreMachine(ARCHIVES),
            new SweepMachine(List.of(RedisMachine.TRIM, TreeMachine.TRIM), new TreeInventory()));
    private final EntryApplier applier = new EntryApplier(machines);

    SlotRange slots() {
      return applier.ownership().slots();
    }

    void adopt(SlotRange slots) {
      apply(new KernelCommand.AdoptRule(slots, rule, epoch, rule).toCommand());
    }

    Bytes apply(Command command) {
      StorageBatch batch = tablet.newBatch();
      Command routed = command.family() == Family.KERNEL.id() ? command : command.routedBy(epoch);
      Bytes entry = EntryCodec.encode(clockMillis, List.of(routed));
      Bytes result =
          applier.apply(batch, applier.position().index() + 1, 1, entry).results().getFirst();
      tablet.commit(batch);
      return result;
    }

    Bytes ask(Query query) {
      Position applied = applier.position();
      Position now = new Position(applied.index(), 1, applied.revision(), clockMillis);
      try (StorageSnapshot moment = tablet.snapshot()) {
        return new QueryRunner(machines)
            .query(moment, now, FeatureLevel.NEWEST, query.routedBy(epoch));
      }
    }
  }
}
