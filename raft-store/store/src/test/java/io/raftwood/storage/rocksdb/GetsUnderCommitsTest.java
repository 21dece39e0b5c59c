package io.raftwood.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.Seeds;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.Tablet;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rows change, move, are written to RocksDB, and leave their memory to another tablet's, while
 * others read them. Each value says under which key it is, and how often that was written.
 */
@Tag("long")
class GetsUnderCommitsTest {
  private static final int KEYS = 2000;
  private static final int COMMITS = 12_000;
  private static final int ROWS_PER_COMMIT = 30;
  private static final int COMMITS_PER_SCAN = 40;
  private static final int READERS = 2;

  @TempDir Path directory;

  private final AtomicLongArray committed = new AtomicLongArray(KEYS);
  private final AtomicBoolean ended = new AtomicBoolean();

  @Test
  void everyGetFindsItsOwnRowAndNoneOlderThanTheLastCommitBefore() {
    try (RocksDbTabletStore store = new RocksDbTabletStore(directory, RocksDbSettings.DEFAULT);
        Tablet tablet = store.open("g");
        Tablet other = store.open("h")) {
      List<CompletableFuture<Long>> readers =
          Stream.generate(() ->
                  CompletableFuture.supplyAsync(
                      () -> readUntilEnd(tablet), Thread.ofPlatform().daemon()::start))
              .limit(READERS)
              .toList();
      try {
        write(tablet, other);
      } finally {
        ended.set(true);
      }
      assertThat(readers).allMatch(reads -> reads.join() > 1000);
    }
  }

  private void write(Tablet tablet, Tablet other) {
    Random random = new Random(11);
    for (int i = 0; i < COMMITS; i++) {
      StorageBatch batch = tablet.newBatch();
      int first = random.nextInt(KEYS);
      for (int row = 0; row < ROWS_PER_COMMIT; row++) {
        int number = (first + row) % KEYS;
        batch.put(key(number), value(number, committed.get(number) + 1, random.nextInt(300)));
      }
      tablet.commit(batch);
      for (int row = 0; row < ROWS_PER_COMMIT; row++) {
        committed.incrementAndGet((first + row) % KEYS);
      }
      if (i % COMMITS_PER_SCAN == 0) {
        tablet.scan(KeyRange.ALL).close();
        StorageBatch foreign = other.newBatch();
        for (int number = 0; number < KEYS; number++) {
          foreign.put(key(number), value(number, 0, 100));
        }
        other.commit(foreign);
        other.scan(KeyRange.ALL).close();
      }
    }
  }

  private long readUntilEnd(Tablet tablet) {
    Random random = new Random(Seeds.chosen() + Thread.currentThread().threadId());
    long reads = 0;
    while (!ended.get()) {
      int number = random.nextInt(KEYS);
      long atLeast = committed.get(number);
      tablet
          .get(key(number))
          .ifPresentOrElse(
              found -> {
                ByteReader value = new ByteReader(found);
                assertThat(value.u32()).as("key").isEqualTo(number);
                assertThat(value.u64()).as("version").isGreaterThanOrEqualTo(atLeast);
              },
              () -> assertThat(atLeast).as("commits of an absent row").isZero());
      reads++;
    }
    return reads;
  }

  private static Bytes key(int number) {
    return new ByteWriter().u32(number).toBytes();
  }

  private static Bytes value(int number, long version, int more) {
    return new ByteWriter().u32(number).u64(version).raw(new byte[more]).toBytes();
  }
}
