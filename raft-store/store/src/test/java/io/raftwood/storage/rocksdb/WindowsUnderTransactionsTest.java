package io.raftwood.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.OverlayBatch;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.Tablet;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The same transactions on a tablet with windows and on one without. */
class WindowsUnderTransactionsTest {
  private static final Bytes LAST_NUMBER = Bytes.of(Keyspace.OBJECT.tag(), 0);
  private static final Bytes OTHER_DATABASE = Bytes.of(Keyspace.DATABASE.tag(), 1);
  private static final int ELEMENTS = 40;

  @ParameterizedTest
  @CsvSource({"1, 10", "2, 4000"})
  void readsCountsAndRowsAgree(long seed, int valueBytes, @TempDir Path directory) {
    try (RocksDbTabletStore store = new RocksDbTabletStore(directory, RocksDbSettings.DEFAULT);
        Tablet tablet = store.open("g")) {
      Load actual = new Load(tablet, new SplittableRandom(seed), valueBytes);
      Load expected = new Load(new InMemoryTablet("g"), new SplittableRandom(seed), valueBytes);
      for (int round = 0; round < 300; round++) {
        assertThat(actual.round()).as("round %d", round).isEqualTo(expected.round());
      }
      assertThat(actual.stored()).isNotEmpty().isEqualTo(expected.stored());
    }
  }

  private static Bytes prefix(int object) {
    return new ByteWriter().u8(Keyspace.ELEMENT.tag()).u64(object).toBytes();
  }

  private record Load(Tablet tablet, SplittableRandom random, int valueBytes) {
    /** Commits some transactions and abandons others; returns all that they read and counted. */
    List<Object> round() {
      List<Object> seen = new ArrayList<>();
      StorageBatch batch = tablet.newBatch();
      for (int left = random.nextInt(6); left > 0; left--) {
        Runnable rollBack = batch.savepoint();
        OverlayBatch transaction = new OverlayBatch(batch);
        for (int steps = random.nextInt(20); steps > 0; steps--) {
          step(random.nextBoolean() ? transaction : transaction.within(OTHER_DATABASE), seen);
        }
        seen.add(List.of(transaction.usage().cacheHits(), transaction.usage().removedPassed()));
        transaction.moveTo(batch);
        if (random.nextInt(5) == 0) {
          rollBack.run();
        }
      }
      tablet.commit(batch);
      return seen;
    }

    private void step(StorageBatch batch, List<Object> seen) {
      int last = batch.get(LAST_NUMBER).map(Bytes::length).orElse(0);
      if (last < 2 || random.nextInt(80) == 0) {
        batch.assumeUnused(new KeyRange(prefix(last + 1), Keyspace.ELEMENT.range().to()));
        batch.put(LAST_NUMBER, Bytes.wrap(new byte[last + 1]));
        return;
      }
      Bytes object = prefix(last - random.nextInt(2));
      switch (random.nextInt(8)) {
        case 0 -> seen.add(batch.get(key(object)));
        case 1 -> scan(batch, KeyRange.prefix(object), seen);
        case 2 -> scan(batch, KeyRange.of(key(object), key(object)), seen);
        default -> batch.put(key(object), Bytes.wrap(new byte[random.nextInt(valueBytes)]));
      }
    }

    private Bytes key(Bytes object) {
      return object.concat(Bytes.of(random.nextInt(ELEMENTS)));
    }

    private void scan(StorageBatch batch, KeyRange range, List<Object> seen) {
      boolean pops = random.nextInt(3) == 0;
      try (StorageCursor cursor =
          random.nextBoolean() ? batch.scan(range) : batch.scanBackward(range)) {
        for (int left = random.nextInt(12); left > 0 && cursor.next(); left--) {
          seen.add(List.of(cursor.key(), cursor.value()));
          if (pops) {
            batch.delete(cursor.key());
          }
        }
      }
    }

    List<List<Bytes>> stored() {
      List<List<Bytes>> rows = new ArrayList<>();
      try (StorageCursor cursor = tablet.scan(KeyRange.ALL)) {
        while (cursor.next()) {
          rows.add(List.of(cursor.key(), cursor.value()));
        }
      }
      return rows;
    }
  }
}
