package io.raftwood.kv.row;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.Seeds;
import io.raftwood.fixtures.StorageWork;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import io.raftwood.storage.Tablet;
import io.raftwood.storage.rocksdb.RocksDbSettings;
import io.raftwood.storage.rocksdb.RocksDbTabletStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A sorted set of three levels above RocksDB and its caches. */
class ScoreIndexOnDiskTest {
  private static final int MEMBERS = 3000;
  private static final int SCORES = 500;

  private final SplittableRandom random = new SplittableRandom(Seeds.chosen());
  private final ScoreIndex index = new ScoreIndex(Bytes.utf8("z"));
  private long[] scores = new long[MEMBERS];
  private Bytes database = Bytes.EMPTY;
  private RocksDbTabletStore store;
  private Tablet tablet;
  private StorageWork work;

  @BeforeEach
  void open(@TempDir Path directory) {
    store = new RocksDbTabletStore(directory.resolve("tablets"), RocksDbSettings.DEFAULT);
    tablet = store.open("g");
    work = new StorageWork(directory.resolve("counters"));
  }

  @AfterEach
  void close() {
    tablet.close();
    store.close();
  }

  @Test
  void changesOfScoresSeldomSeek() {
    fill();
    move(200);

    // Only a split reads members, with one seek in the memtable and one in the file.
    assertThat(work.seeksOf(() -> IntStream.range(0, 200).forEach(i -> move(1)))).isLessThan(40);
  }

  @Test
  void repeatedReadsDoNotSeekInTurnsWithChanges() {
    fill();
    Runnable reads =
        () -> {
          take(index.between(tablet, Long.MIN_VALUE, Long.MAX_VALUE, false, 10), 10);
          take(index.between(tablet, Long.MIN_VALUE, Long.MAX_VALUE, true, 10), 10);
          take(index.from(tablet, 1000, Long.MAX_VALUE, 10), 10);
          take(index.below(tablet, 2000, Long.MIN_VALUE, 10), 10);
          index.rank(tablet, SCORES / 2);
        };
    reads.run();
    reads.run();
    assertThat(work.seeksOf(reads)).isZero();

    long seeks = 0;
    for (int turn = 0; turn < 20; turn++) {
      move(1);
      seeks += work.seeksOf(reads);
    }
    // Each turn has 11 walks. One that a change has made longer reads RocksDB again.
    assertThat(seeks).isLessThan(100);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void readsAgreeWithAModelAcrossRollbacksFlushesAndRangeDeletions(boolean prefixed) {
    database = prefixed ? Bytes.of(Keyspace.DATABASE.tag(), 3) : Bytes.EMPTY;
    for (int round = 0; round < 2; round++) {
      fill();
      for (int step = 0; step < 60; step++) {
        move(random.nextInt(step % 10 == 0 ? 500 : 5));
        moveAndRollBack();
        if (step % 25 == 24) {
          tablet.flush();
        }
        compare();
      }
      StorageBatch batch = tablet.newBatch();
      batch.within(database).deleteRange(Keyspace.SORTED_SET.range());
      tablet.commit(batch);
      assertThat(index.rank(tablet.within(database), SCORES)).isZero();
      assertThat(take(tablet.scan(KeyRange.ALL), 1)).isEmpty();
    }
  }

  private void compare() {
    List<Bytes> all =
        IntStream.range(0, MEMBERS)
            .boxed()
            .sorted(Comparator.comparingLong(member -> scores[member]))
            .map(ScoreIndexOnDiskTest::name)
            .toList();
    StorageView view = tablet.within(database);
    for (int i = 0; i < 10; i++) {
      // Few different places, so that the caches are hit.
      int rank = random.nextInt(7) * MEMBERS / 6;
      long score = (long) random.nextInt(7) * SCORES / 6;
      int lower = (int) Arrays.stream(scores).filter(other -> other < score).count();
      int expected = 1 + random.nextInt(40);
      int most = random.nextInt(60);
      assertThat(index.rank(view, score)).isEqualTo(lower);
      assertThat(index.rank(tablet.newBatch().within(database), score)).isEqualTo(lower);
      assertThat(take(index.from(view, rank, score - 1, expected), most))
          .isEqualTo(all.stream().limit(lower).skip(rank).limit(most).toList());
      assertThat(take(index.below(view, rank, score, expected), most))
          .isEqualTo(
              all.subList(Math.min(lower, rank), rank).reversed().stream().limit(most).toList());
      assertThat(take(index.between(view, score, SCORES, false, expected), most))
          .isEqualTo(all.stream().skip(lower).limit(most).toList());
      assertThat(take(index.between(view, 0, score - 1, true, expected), most))
          .isEqualTo(all.subList(0, lower).reversed().stream().limit(most).toList());
    }
  }

  private void fill() {
    StorageBatch batch = tablet.newBatch();
    for (int member = 0; member < MEMBERS; member++) {
      scores[member] = random.nextInt(SCORES);
      index.insert(batch.within(database), scores[member], name(member), Bytes.EMPTY);
    }
    tablet.commit(batch);
    tablet.flush();
  }

  private void move(int members) {
    StorageBatch batch = tablet.newBatch();
    move(batch.within(database), members);
    tablet.commit(batch);
  }

  private void move(StorageBatch batch, int members) {
    for (int i = 0; i < members; i++) {
      int member = random.nextInt(MEMBERS);
      index.remove(batch, scores[member], name(member));
      scores[member] = random.nextInt(SCORES);
      index.insert(batch, scores[member], name(member), Bytes.EMPTY);
    }
  }

  private void moveAndRollBack() {
    long[] before = scores.clone();
    StorageBatch batch = tablet.newBatch();
    Runnable rollBack = batch.savepoint();
    move(batch.within(database), 5);
    rollBack.run();
    scores = before;
    tablet.commit(batch);
  }

  private List<Bytes> take(StorageCursor cursor, int most) {
    try (cursor) {
      List<Bytes> members = new ArrayList<>();
      while (members.size() < most && cursor.next()) {
        members.add(index.member(cursor.key()));
      }
      return members;
    }
  }

  private static Bytes name(int member) {
    return Bytes.utf8("m" + (100_000 + member));
  }
}
