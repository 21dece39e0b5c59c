package io.raftwood.kv.row;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.backup.ArchivePage;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryTablets;
import io.raftwood.fixtures.LocalReplica;
import io.raftwood.kv.Folders;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvQueryCodec;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResult.Ranged;
import io.raftwood.kv.KvResultCodec;
import io.raftwood.kv.NameRange;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.machine.KvMachine;
import io.raftwood.kv.machine.MachineRun;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.kv.machine.RecordMover;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.slot.SlotRange;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Records go into the order of their names, and nobody who reads them notices. */
class RecordMoveTest {
  private static final Bytes HASH = Bytes.utf8("h");
  private static final Bytes SET = Bytes.utf8("s");
  private static final Bytes SORTED_SET = Bytes.utf8("z");
  private static final int RECORDS = 4 * 50;

  private final MachineRun run = new MachineRun();
  private final RecordMover mover = new RecordMover();

  private void fill() {
    for (int i = 0; i < RECORDS / 4; i++) {
      Bytes name = Bytes.utf8("name" + i);
      run.put(RecordId.key(name), name, i % 7);
      run.put(RecordId.field(HASH, name), name, 0);
      run.put(RecordId.member(SET, name), Bytes.EMPTY, 0);
      run.score(SORTED_SET, name, i);
    }
  }

  private boolean isDue() {
    return mover.next(run.tablet, 0).isPresent();
  }

  @Test
  void isNothingToDoInAGroupWithoutRecords() {
    run.raise();
    assertThat(isDue()).isFalse();
    try (StorageCursor rows = run.tablet.scan(KeyRange.ALL)) {
      assertThat(rows.next()).as("a restore wants a group without rows").isFalse();
    }
    fill();
    assertThat(isDue()).isFalse();
  }

  @Test
  void changesNoAnswerHoweverFarItIs() {
    fill();
    assertThat(isDue()).isFalse();
    List<KvResult> listings = listings();
    KvResult keys = run.query(range(RecordKind.KEY, Bytes.EMPTY));
    List<RecordItem> items = items(700);
    run.raise();
    int steps = 0;
    while (isDue()) {
      assertThat(listings()).isEqualTo(listings);
      assertThat(run.query(range(RecordKind.KEY, Bytes.EMPTY))).isEqualTo(keys);
      assertThat(items(700)).isEqualTo(items);
      run.apply(new KvCommand.MoveRecords(17));
      assertThat(items(new RecordArchive()::pageAsStored, 700))
          .containsExactlyInAnyOrderElementsOf(items);
      steps++;
    }
    assertThat(steps).isEqualTo((RECORDS * 3 / 4 + 16) / 17);
    assertThat(listings()).isEqualTo(listings);
    assertThat(run.query(range(RecordKind.KEY, Bytes.EMPTY))).isEqualTo(keys);
    assertThat(items(700)).isEqualTo(items).hasSize(RECORDS);
    assertThat(run.apply(new KvCommand.MoveRecords(17))).isEqualTo(new KvResult.Purged(0, false));
  }

  @Test
  void aRangeDeletionWaitsForItAndMissesNothing() {
    fill();
    run.raise();
    KvCommand delete = new KvCommand.DeleteRange(HASH, NameRange.ALL, 1000, false);
    assertThat(
            run.apply(new KvCommand.Expire(RecordId.field(HASH, Bytes.utf8("name1")), 9, true, 1)))
        .isEqualTo(new KvResult.Stored(2));
    while (isDue()) {
      assertThat(((KvResult.Removed) run.apply(delete)).next()).contains(Bytes.EMPTY);
      assertThat(run.apply(new KvCommand.DeleteRange(HASH, NameRange.ALL, 1000, true)))
          .isEqualTo(new KvResult.PageTooLarge());
      run.apply(new KvCommand.MoveRecords(60));
    }
    KvResult.Removed removed = (KvResult.Removed) run.apply(delete);
    assertThat(removed.count()).isEqualTo(RECORDS / 4);
    assertThat(removed.next()).isEmpty();
  }

  private static KvQuery range(RecordKind kind, Bytes table) {
    return new KvQuery.Range(kind, table, NameRange.ALL, false, 1000, true);
  }

  private List<KvResult> listings() {
    Optional<Folders> folders = Optional.of(new Folders(0, Bytes.utf8("1")));
    return List.of(
        run.query(new KvQuery.ListRecords(SlotRange.ALL, 3, 1000, true)),
        run.query(new KvQuery.ListTable(RecordKind.SET_MEMBER, SET, SlotRange.ALL, 3, 9, false)),
        run.query(new KvQuery.Scan(HASH, Bytes.utf8("name1"), Optional.empty(), 1000, true)),
        run.query(range(RecordKind.HASH_FIELD, HASH)),
        run.query(
            new KvQuery.Range(RecordKind.HASH_FIELD, HASH, NameRange.ALL, false, 9, true, folders)),
        run.query(range(RecordKind.SET_MEMBER, SET)),
        run.query(range(RecordKind.SORTED_SET_MEMBER, SORTED_SET)),
        run.query(new KvQuery.CountRange(RecordKind.HASH_FIELD, HASH, NameRange.ALL)),
        run.query(new KvQuery.CountAll()));
  }

  /** What a backup would hold, in its order. */
  private List<RecordItem> items(int pageBytes) {
    return items(new RecordArchive()::page, pageBytes);
  }

  private interface Pages {
    ArchivePage page(StorageView view, Bytes after, int bytesMax);
  }

  private List<RecordItem> items(Pages archive, int pageBytes) {
    List<Bytes> items = new ArrayList<>();
    Optional<Bytes> place = Optional.of(Bytes.EMPTY);
    while (place.isPresent()) {
      ArchivePage page = archive.page(run.tablet, place.get(), pageBytes);
      items.addAll(page.items());
      place = page.next();
    }
    return items.stream().map(RecordItem::decode).toList();
  }

  @Test
  void aBackupReadsRecordsInTheOrderInWhichTheyAreStored() {
    fill();
    List<RecordItem> bySlot = items(700);
    assertThat(items(new RecordArchive()::pageAsStored, 700)).isEqualTo(bySlot);
    run.raise();
    run.apply(new KvCommand.MoveRecords(1000));
    for (int pageBytes : new int[] {1, 700, 1 << 20}) {
      List<RecordItem> stored = items(new RecordArchive()::pageAsStored, pageBytes);
      assertThat(stored).containsExactlyInAnyOrderElementsOf(bySlot);
      assertThat(stored.subList(0, RECORDS * 3 / 4))
          .map(item -> RowKeys.named(item.id()))
          .isSorted();
    }
  }

  @Test
  void letsAScanGoOnThatBeganBefore() {
    fill();
    KvResult.Page first = scan(Optional.empty(), 20);
    KvResult.Page rest = scan(first.last(), 1000);
    run.raise();
    run.apply(new KvCommand.MoveRecords(10));
    assertThat(scan(first.last(), 1000)).isEqualTo(rest);
    run.apply(new KvCommand.MoveRecords(10_000));
    assertThat(scan(first.last(), 1000)).isEqualTo(rest);
  }

  private KvResult.Page scan(Optional<Bytes> after, int size) {
    return (KvResult.Page) run.query(new KvQuery.Scan(Bytes.EMPTY, Bytes.EMPTY, after, size, true));
  }

  @Test
  void showsARecordThatIsMovedBetweenTwoLooks() {
    RecordId id = RecordId.key(Bytes.utf8("k"));
    try (LocalReplica replica =
        new LocalReplica(new InMemoryTablets(), FeatureLevel.FIRST, List.of(new KvMachine()))) {
      apply(replica, new KvCommand.Put(id, Bytes.utf8("v"), 0, 0));
      replica.apply(1, List.of(new KernelCommand.RaiseLevel(2).toCommand()));
      replica.afterEachLook(() -> {
        replica.afterEachLook(() -> {});
        apply(replica, new KvCommand.MoveRecords(1));
      });
      Query get = new Query(Family.KV.id(), KvQueryCodec.encode(new KvQuery.Get(id)));
      assertThat(KvResultCodec.decode(replica.ask(get)))
          .isEqualTo(new KvResult.Found(1, 1, Bytes.utf8("v")));
      assertThat(replica.state().tablet().get(RowKeys.record(id))).contains(RecordLocation.BY_NAME);
    }
  }

  private static void apply(LocalReplica replica, KvCommand command) {
    replica.apply(1, List.of(Command.of(Family.KV.id(), KvCommandCodec.encode(command))));
  }

  @Test
  void movesOneLargeRecordAtATime() {
    for (int i = 0; i < 3; i++) {
      run.put(RecordId.key(Bytes.of(i)), Bytes.wrap(new byte[3 << 20]), 0);
    }
    run.raise();
    for (int i = 0; i < 3; i++) {
      assertThat(run.apply(new KvCommand.MoveRecords(100)))
          .isEqualTo(new KvResult.Purged(1, i < 2));
    }
  }

  @Test
  void tellsHowFarItIs() {
    fill();
    run.raise();
    double before = 0;
    assertThat(RecordMove.progress(run.tablet)).contains(before);
    run.apply(new KvCommand.MoveRecords(40));
    double then = RecordMove.progress(run.tablet).orElseThrow();
    assertThat(then).isBetween(0.1, 0.4);
    run.apply(new KvCommand.MoveRecords(60));
    assertThat(RecordMove.progress(run.tablet).orElseThrow()).isBetween(then, 0.9);
    run.apply(new KvCommand.MoveRecords(1000));
    assertThat(RecordMove.progress(run.tablet)).isEmpty();
  }

  @Test
  void isNotBegunAgainByLaterLevels() {
    fill();
    StorageBatch batch = run.tablet.newBatch();
    new KvMachine().raised(new ApplyContext(batch, 1, 1, 3), 2);
    assertThat(batch.changes()).isZero();
    new KvMachine().raised(new ApplyContext(batch, 1, 1, 3), FeatureLevel.FIRST);
    assertThat(batch.changes()).isEqualTo(1);
  }

  @Test
  void ofARangeThatIsFullOfExpiredRecordsShowsWhatLives() {
    run.raise();
    for (int i = 0; i < 100; i++) {
      run.put(RecordId.key(Bytes.of(i)), HASH, i % 50 == 49 ? 0 : 1);
    }
    run.advanceClock(1000);
    KvResult.Range page =
        (KvResult.Range)
            run.query(
                new KvQuery.Range(RecordKind.KEY, Bytes.EMPTY, NameRange.ALL, true, 1, false));
    assertThat(page.records()).extracting(Ranged::name).containsExactly(Bytes.of(99));
    assertThat(page.last()).contains(Bytes.of(99));
  }
}
