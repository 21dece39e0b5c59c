package io.raftwood.cache.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.cache.CacheCommand;
import io.raftwood.cache.CacheCommandCodec;
import io.raftwood.cache.CacheId;
import io.raftwood.cache.CacheLimits;
import io.raftwood.cache.CachePayload;
import io.raftwood.cache.CacheQuery;
import io.raftwood.cache.CacheQueryCodec;
import io.raftwood.cache.CacheResult;
import io.raftwood.cache.CacheResultCodec;
import io.raftwood.change.ChangeSink;
import io.raftwood.fixtures.CacheModel;
import io.raftwood.fixtures.RecordedRemovals;
import io.raftwood.fixtures.SortedMapView;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Models;
import io.raftwood.storage.OverlayBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The databases of the cache share its budget, and nothing else. */
class CacheDatabasesTest {
  private static final int[] DATABASES = {0, 1, 15};
  private static final Bytes KEY = Bytes.utf8("k");
  private static final CacheCommand PUT = new CacheCommand.Put(CacheId.key(KEY), KEY, 1);
  private static final CacheQuery GET = new CacheQuery.Get(CacheId.key(KEY));

  private final CacheActivity activity = new CacheActivity();
  private final CacheMachine machine = new CacheMachine(activity);
  private final OverlayBatch batch = new OverlayBatch(new SortedMapView());
  private final SplittableRandom random = new SplittableRandom(20270108);
  private final CacheSteps steps = new CacheSteps(random);
  private final List<String> removals = new ArrayList<>();
  private long revision;
  private long clock = 1_700_000_000_000L;

  @Test
  void eachAgreesWithItsOwnModel() {
    Map<Integer, CacheModel> models = new HashMap<>();
    for (int step = 0; step < 10_000; step++) {
      clock += random.nextInt(20) == 0 ? 700 : 0;
      int database = DATABASES[random.nextInt(DATABASES.length)];
      if (random.nextInt(200) == 0) {
        clear(database, 1 + random.nextInt(4));
        models.remove(database);
      }
      CacheModel model = models.computeIfAbsent(database, _ -> new CacheModel()).at(clock);
      CacheCommand command = steps.command();
      CacheResult expected = command.dispatch(model);
      CacheResult found = apply(database, command);
      if (!(found instanceof CacheResult.Removed)) {
        assertThat(found).as("step %d %s", step, command).isEqualTo(expected);
      }
      CacheQuery query = steps.query();
      assertThat(ask(database, query))
          .as("step %d %s", step, query)
          .isEqualTo(query.dispatch(model));
      if (step % 100 == 0) {
        new CacheRecount(batch).check("step " + step);
      }
    }
  }

  @Test
  void evictionAndClearingKeepTheCountExact() {
    CacheKeeper keeper = new CacheKeeper(activity, 2500);
    keep(keeper);
    for (int step = 0; step < 3000; step++) {
      clock += random.nextInt(20) == 0 ? 700 : 0;
      int database = DATABASES[random.nextInt(DATABASES.length)];
      apply(database, steps.command());
      ask(database, steps.query());
      if (step % 5 == 0) {
        keep(keeper);
        new CacheRecount(batch).check("step " + step);
      }
    }
    assertThat(CacheStats.read(batch).evicted()).isGreaterThan(100);
    IntStream.of(DATABASES).forEach(database -> clear(database, 2));
    keep(keeper);
    assertThat(CacheStats.read(batch).bytes()).isZero();
    assertThat(Models.drain(batch.scan(KeyRange.ALL))).as("the statistics").hasSize(1);
  }

  @Test
  void noNameOfDatabaseZeroIsThatOfAnother() {
    apply(3, PUT);
    for (Bytes name : List.of(KEY, Bytes.of(3).concat(KEY), Bytes.of(6, 3).concat(KEY))) {
      apply(0, new CacheCommand.Put(CacheId.key(name), name, 1));
      apply(0, new CacheCommand.Delete(CacheId.key(name)));
    }
    assertThat(ask(3, GET)).isEqualTo(new CacheResult.Found(KEY));
    new CacheRecount(batch).check("");
  }

  @Test
  void aReadSparesTheEntryOfItsDatabaseAlone() {
    apply(2, PUT);
    apply(3, PUT);
    ask(3, GET);
    assertThat(activity.takeRead(2, CacheId.key(KEY))).isFalse();
    assertThat(activity.takeRead(3, CacheId.key(KEY))).isTrue();
  }

  @Test
  void removalsAreReportedInTheDatabaseOfTheirEntry() {
    apply(0, new CacheCommand.SetBudget(2 * CacheStats.bytesOfPlain(1, 1)));
    apply(2, PUT);
    apply(3, PUT);
    apply(4, PUT);
    clear(4, 1);
    assertThat(CacheKeeper.ending(clock, clock + 1000))
        .flatMap(range -> Models.drain(batch.scan(range)))
        .hasSize(1);
    clock += 1000;
    keep(new CacheKeeper(activity, 1 << 20));
    assertThat(removals).containsExactly("2 EVICTED", "4 DELETED", "3 EXPIRED");
  }

  @Test
  void aPageIsBoundedInBytesAndItsResultIsShort() {
    Bytes stem = Bytes.wrap(new byte[CacheLimits.NAME_BYTES_MAX - 1]);
    for (int i = 0; i < 5; i++) {
      apply(
          3,
          new CacheCommand.Put(
              CacheId.key(stem.concat(Bytes.of(i))), Bytes.wrap(new byte[4 << 20]), 0));
    }
    assertThat(apply(3, new CacheCommand.Clear(Bytes.EMPTY, 100)))
        .isEqualTo(new CacheResult.Found(stem.slice(0, 1024)));
    assertThat(clear(3, 100)).isEqualTo(2);
    assertThat(CacheStats.read(batch).bytes()).isZero();
  }

  @Test
  void theFormatsAreFixedAndNeedTheirLevel() {
    Bytes clear = CacheCommandCodec.encode(new CacheCommand.Clear(KEY, 300));
    Bytes put = CacheCommandCodec.encode(PUT);
    assertThat(new CachePayload(3, clear).encode()).isEqualTo(Bytes.fromHex("0203010b016bac02"));
    assertThat(new OrderRow(3, CacheId.key(KEY), 0).encode())
        .isEqualTo(Bytes.fromHex("02030000000000000000006b"));
    assertThat(CacheRowKeys.name(3, KEY)).isEqualTo(Bytes.fromHex("0906036b"));
    assertThat(CacheRowKeys.expiry(1, 3, KEY)).isEqualTo(Bytes.fromHex("09070000000000000001036b"));
    assertThat(List.of(put, clear, new CachePayload(3, put).encode()))
        .map(machine::commandLevel)
        .containsExactly(FeatureLevel.FIRST, 10, 10);
    assertThat(machine.queryLevel(new CachePayload(3, CacheQueryCodec.encode(GET)).encode()))
        .isEqualTo(10);
    assertThat(machine.adds(new CachePayload(3, put).encode())).isTrue();
    assertThat(machine.adds(new CachePayload(3, clear).encode())).isFalse();
    assertThatThrownBy(() -> apply(16, PUT)).isInstanceOf(CorruptEntryException.class);
  }

  private void keep(CacheKeeper keeper) {
    for (int round = 0; round < 5; round++) {
      keeper.next(batch, clock).ifPresent(next -> apply(next.payload()));
    }
  }

  /** Returns the number of pages. */
  private int clear(int database, int limit) {
    int pages = 1;
    Bytes from = Bytes.EMPTY;
    while (apply(database, new CacheCommand.Clear(from, limit)) instanceof CacheResult.Found next) {
      from = next.value();
      pages++;
    }
    return pages;
  }

  private CacheResult apply(int database, CacheCommand command) {
    return apply(new CachePayload(database, CacheCommandCodec.encode(command)).encode());
  }

  private CacheResult apply(Bytes payload) {
    revision++;
    ChangeSink sink =
        RecordedRemovals.into((database, what, how) -> removals.add(database + " " + how));
    return CacheResultCodec.decode(
        machine.apply(
            new ApplyContext(batch, revision, clock, FeatureLevel.NEWEST, sink), payload));
  }

  private CacheResult ask(int database, CacheQuery query) {
    Bytes payload = new CachePayload(database, CacheQueryCodec.encode(query)).encode();
    return CacheResultCodec.decode(machine.query(new QueryContext(batch, clock), payload));
  }
}
