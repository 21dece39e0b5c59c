package io.raftwood.raft.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.WorkAccount;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.OverlayBatch;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AscendingLookupsTest {
  private static final int KEYS = 2000;
  private static final KeyRange RANGE = KeyRange.of(key(0), key(KEYS));

  private final SplittableRandom random = new SplittableRandom(133);
  private final InMemoryTablet tablet = new InMemoryTablet("g");
  private final StorageView counted = new Counted();
  private int lookups;
  private int steps;
  private int open;

  private static Bytes key(int number) {
    return new ByteWriter().u32(number).toBytes();
  }

  /** Stores one in {@code every} keys, also behind the range, and deletes the others. */
  private void fill(int every, int valueBytes) {
    StorageBatch batch = tablet.newBatch();
    for (int i = 0; i < KEYS + 10; i++) {
      if (random.nextInt(every) == 0) {
        batch.put(key(i), Bytes.wrap(new byte[random.nextInt(valueBytes)]));
      } else {
        batch.delete(key(i));
      }
    }
    tablet.commit(batch);
  }

  private List<Bytes> keys(int every) {
    return IntStream.range(0, KEYS)
        .filter(i -> random.nextInt(every) == 0)
        .mapToObj(AscendingLookupsTest::key)
        .toList();
  }

  @Test
  void resultsAndChargesAreThoseOfLookups() {
    List<Function<WorkAccount, MeteredView>> kinds =
        List.of(
            account -> new MeteredView(counted, account),
            account -> MeteredBatch.ofCommand(new OverlayBatch(counted), account),
            account ->
                MeteredBatch.ofTransaction(
                    new OverlayBatch(counted), account, FeatureLevel.NEWEST));
    for (int round = 0; round < 60; round++) {
      fill(1 + random.nextInt(6), 400);
      List<Bytes> keys = keys(1 + random.nextInt(12));
      MeteredView plain = kinds.get(round % 3).apply(WorkAccount.of(Long.MAX_VALUE));
      MeteredView merged = kinds.get(round % 3).apply(WorkAccount.of(Long.MAX_VALUE));
      // The second pass finds the rows that a transaction has kept.
      assertReadAlike(keys, plain, merged);
      assertReadAlike(keys, plain, merged);
      assertThat(open).isZero();
    }
  }

  private static void assertReadAlike(List<Bytes> keys, MeteredView plain, MeteredView merged) {
    try (AscendingLookups rows = AscendingLookups.within(merged, RANGE, 0)) {
      for (Bytes key : keys) {
        assertThat(rows.get(key)).isEqualTo(plain.get(key));
        assertThat(merged.account().spent()).isEqualTo(plain.account().spent());
      }
    }
  }

  private void read(List<Bytes> keys, WorkAccount account) {
    lookups = 0;
    steps = 0;
    try (AscendingLookups rows =
        AscendingLookups.within(new MeteredView(counted, account), RANGE, 0)) {
      keys.forEach(rows::get);
    }
  }

  @Test
  void onlyDenseRunsOfLongQueriesKeepTheCursor() {
    fill(1, 10);
    read(keys(2), WorkAccount.of(Long.MAX_VALUE));
    assertThat(lookups).isEqualTo(64);

    List<Bytes> sparse = keys(15);
    read(sparse, WorkAccount.of(Long.MAX_VALUE));
    assertThat(steps).isLessThanOrEqualTo(sparse.size() * AscendingLookups.ROWS_PER_LOOKUP);

    read(keys(2), WorkAccount.ofShortQuery());
    assertThat(steps).isZero();

    fill(1, 20_000);
    read(keys(2), WorkAccount.of(Long.MAX_VALUE));
    assertThat(steps).as("long rows").isLessThan(20);
  }

  private final class Counted implements StorageView {
    @Override
    public Optional<Bytes> get(Bytes key) {
      lookups++;
      return tablet.get(key);
    }

    @Override
    public StorageCursor scan(KeyRange range) {
      StorageCursor rows = tablet.scan(range);
      open++;
      return new StorageCursor() {
        @Override
        public boolean next() {
          steps++;
          return rows.next();
        }

        @Override
        public Bytes key() {
          return rows.key();
        }

        @Override
        public Bytes value() {
          return rows.value();
        }

        @Override
        public void close() {
          open--;
          rows.close();
        }
      };
    }

    @Override
    public StorageCursor scanBackward(KeyRange range) {
      throw new UnsupportedOperationException();
    }
  }
}
