package io.raftwood.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.fixtures.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RateLimiter;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/** What is assumed of RocksDB's compactions. */
class CompactionsTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final long FAST = 1L << 30;

  @TempDir Path directory;
  private RateLimiter rate;
  private Options options;
  private RocksDB db;
  private Compactions compactions;

  @BeforeEach
  void open() throws RocksDBException {
    RocksDbLibrary.load(directory.resolve("library"));
    rate = new RateLimiter(FAST, 1000);
    options = new Options().setCreateIfMissing(true).setRateLimiter(rate);
    db = RocksDB.open(options, directory.resolve("db").toString());
    compactions = new Compactions(db);
  }

  @AfterEach
  void close() {
    db.close();
    options.close();
    rate.close();
  }

  @Test
  void oneThatHasBegunIsCancelled() throws Exception {
    FutureTask<Boolean> compaction = beginSlowCompaction();
    compactions.close();
    assertThat(compaction.get()).as("came to its end").isFalse();
  }

  @Test
  void oneThatIsSuspendedLeavesNoFileAndCanBeRepeated() throws Exception {
    FutureTask<Boolean> compaction = beginSlowCompaction();
    compactions.suspend();
    assertThat(compaction.get()).as("came to its end").isFalse();
    Await.until(PATIENCE, () -> "the unfinished file is deleted", () -> tables() == 2);
    assertThat(compactions.run(null, null, false)).isFalse();

    rate.setBytesPerSecond(FAST);
    compactions.resume();
    assertThat(compactions.run(null, null, false)).isTrue();
    Await.until(PATIENCE, () -> "the old files are deleted", () -> tables() == 1);
  }

  @Test
  void writesDoNotWaitForThoseThatAreSuspended() throws RocksDBException {
    compactions.suspend();
    for (int file = 0; file < 40; file++) {
      writeFile(2);
    }
    assertThat(tables()).isEqualTo(40);

    compactions.resume();
    Await.until(PATIENCE, () -> "the backlog is compacted", () -> tables() == 1);
    compactions.areRunning();
    assertThat(db.getOptions().level0StopWritesTrigger())
        .isEqualTo(options.level0StopWritesTrigger());
  }

  /** It would take a quarter of a minute. */
  private FutureTask<Boolean> beginSlowCompaction() throws RocksDBException {
    writeFile(16_000);
    writeFile(2);
    rate.setBytesPerSecond(1 << 20);
    FutureTask<Boolean> compaction = new FutureTask<>(() -> compactions.run(null, null, false));
    new Thread(compaction).start();
    Await.until(PATIENCE, () -> "the compaction writes a file", () -> tables() == 3);
    return compaction;
  }

  private void writeFile(int rows) throws RocksDBException {
    SplittableRandom random = new SplittableRandom(rows);
    byte[] value = new byte[1000];
    try (WriteOptions writing = new WriteOptions().setDisableWAL(true).setNoSlowdown(true);
        FlushOptions flushing = new FlushOptions().setAllowWriteStall(true)) {
      for (int row = 0; row < rows; row++) {
        random.nextBytes(value);
        db.put(writing, new ByteWriter().u32(row).toBytes().unsafeArray(), value);
      }
      db.flush(flushing);
    }
  }

  private int tables() {
    return directory.resolve("db").toFile().list((in, name) -> name.endsWith(".sst")).length;
  }
}
