package io.raftwood.kv.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.ChangeRing;
import io.raftwood.change.ChangeScan;
import io.raftwood.change.ChangeTarget;
import io.raftwood.change.ChangeType;
import io.raftwood.change.PendingChanges;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.kv.DatabasePayload;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvQueryCodec;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResultCodec;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.row.Databases;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.apply.Containment;
import io.raftwood.raft.apply.EntryApplier;
import io.raftwood.raft.apply.LevelGate;
import io.raftwood.raft.apply.QueryRunner;
import io.raftwood.raft.apply.WatchMark;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.machine.Machine;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageSnapshot;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What a group reports of the databases 1 to 15. */
class WatchMarkTest {
  private static final long CLOCK = 1_700_000_000_000L;
  private static final Bytes NAME = Bytes.utf8("name");
  private static final SlotRange LOWER = new SlotRange(0, Slot.COUNT / 2);
  private static final List<Machine> MACHINES =
      List.of(new KvMachine(), new DatabaseMachine(new KvMachine()), new WatchMark());

  private final InMemoryTablet tablet = new InMemoryTablet("data-0");
  private final PendingChanges pending = new PendingChanges();
  private final EntryApplier applier = new EntryApplier(MACHINES, pending, Containment.NONE);

  @Test
  void keysAreReportedFromTheMarkOnAndAfterARestart() {
    apply(new KernelCommand.RaiseLevel(FeatureLevel.NEWEST).toCommand());
    assertThat(apply(put(5, RecordId.key(NAME)), put(3, RecordId.field(NAME, NAME))))
        .containsExactly(new ChangeTarget(ChangeKind.HASH_FIELD, NAME, NAME, 3));

    Command[] keys = {put(3, RecordId.key(NAME)), put(5, RecordId.key(NAME))};
    apply(WatchMark.command(3));
    apply(WatchMark.command(15));
    assertThat(apply(keys)).containsExactly(new ChangeTarget(ChangeKind.KEY, Bytes.EMPTY, NAME, 3));
    assertThat(Databases.used(tablet)).containsExactly(0, 3, 5);

    pending.recordKeysOf(0);
    applier.load(tablet);
    assertThat(apply(keys)).extracting(ChangeTarget::database).containsExactly(3);
  }

  /** Nodes of the previous release could not read such a change. */
  @Test
  void aFlushMarkerOfKeysNeedsTheMarkToo() {
    pending.begin(1, CLOCK);
    long before = pending.mark();
    pending
        .inDatabase(3)
        .removed(ChangeTarget.whole(ChangeKind.KEY, Bytes.EMPTY), ChangeType.DELETED, 0);
    assertThat(pending.mark()).isEqualTo(before);
  }

  /** Watches begin there, and comparisons tell by it whether a replica is only behind. */
  @Test
  void anObservationInADatabaseHasThePositionOfTheGroup() {
    apply(new KernelCommand.RaiseLevel(FeatureLevel.NEWEST).toCommand());
    apply(put(5, RecordId.key(NAME)));
    Bytes observe = KvQueryCodec.encode(new KvQuery.Observe(RecordId.key(NAME)));
    Query query = DatabasePayload.wrap(3, new Query(Family.KV.id(), observe));

    try (StorageSnapshot moment = tablet.snapshot()) {
      Bytes result =
          new QueryRunner(MACHINES).query(moment, applier.position(), FeatureLevel.NEWEST, query);
      assertThat(KvResultCodec.decode(result))
          .isEqualTo(new KvResult.Observed(2, 1, new KvResult.Absent()));
    }
  }

  @Test
  void aMarkNeedsLevelTenButNoFreeDisk() {
    LevelGate gate = new LevelGate("the cluster", MACHINES);
    int before = Feature.HTTP_DATABASES.level() - 1;

    assertThat(gate.refusal(WatchMark.query(3), before)).isPresent();
    assertThat(gate.refusal(WatchMark.command(3), before)).isPresent();
    assertThat(new WatchMark().adds(WatchMark.command(3).payload())).isFalse();
  }

  @Test
  void aNewRuleEndsTheWatchesOfOnlyTheDatabasesThatItMoves() {
    SlotRule rule = SlotRule.WHOLE_NAME.withPin(1, 0).withPin(2, 0);
    apply(new KernelCommand.RaiseLevel(Feature.HTTP_DATABASES.level() - 1).toCommand());
    assertThat(adopt(LOWER, rule)).isEmpty();
    assertThat(applier.position().revision()).isZero();
    apply(new KernelCommand.RaiseLevel(FeatureLevel.NEWEST).toCommand());

    apply(WatchMark.command(2).routedBy(applier.ownership().epoch()));
    List<ChangeTarget> markers = adopt(LOWER, rule.withPin(1, 1).withPin(2, LOWER.to()));

    assertThat(markers).extracting(ChangeTarget::database).containsOnly(2);
    for (ChangeKind kind : EnumSet.range(ChangeKind.KEY, ChangeKind.TREE)) {
      ChangeFilter filter = ChangeFilter.exact(Set.of(kind), Optional.of(NAME), NAME);
      assertThat(markers).filteredOn(filter.in(2)::takes).hasSize(1);
      assertThat(markers).noneMatch(filter::takes);
    }
    assertThat(adopt(SlotRange.ALL, SlotRule.HASH_TAGS)).as("in the only group").isEmpty();
  }

  private List<ChangeTarget> adopt(SlotRange slots, SlotRule rule) {
    int epoch = applier.ownership().epoch() + 1;
    return apply(new KernelCommand.AdoptRule(slots, rule, epoch, rule).toCommand());
  }

  private static Command put(int database, RecordId id) {
    Bytes payload = KvCommandCodec.encode(new KvCommand.Put(id, NAME, 0, 0));
    return DatabasePayload.wrap(database, Command.of(Family.KV.id(), payload));
  }

  /** What a watcher who has read everything before the entry finds after it. */
  private List<ChangeTarget> apply(Command... commands) {
    ChangePosition before = ChangePosition.behind(applier.position().revision());
    StorageBatch batch = tablet.newBatch();
    Bytes entry = EntryCodec.encode(CLOCK, List.of(commands));
    applier.apply(batch, applier.position().index() + 1, 1, entry);
    tablet.commit(batch);
    ChangeRing ring = new ChangeRing(() -> 1 << 20);
    ring.add(pending, applier.position().revision());
    pending.clear();
    List<ChangeTarget> reported = new ArrayList<>();
    for (ChangeScan scan = ring.walk(before).orElseThrow(); scan.next(); ) {
      reported.add(scan.subject());
    }
    return reported;
  }
}
