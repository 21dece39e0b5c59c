package io.raftwood.bench.floor;

import io.raftwood.bench.process.ProcessUsage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/**
 * The measured cost of synced RocksDB puts: the lower bound for a durable write to one node.
 * Threads that write at once share syncs.
 *
 * @param perSecond of all threads
 * @param cpuMicros of each put, in this process
 */
public record SyncedWrites(double perSecond, double cpuMicros) {
  private static final int KEY_BYTES = 16;

  /** Measures in {@code directory}, which is created. */
  public static SyncedWrites measure(Path directory, int threads, int valueBytes, Duration duration)
      throws IOException, InterruptedException {
    RocksDB.loadLibrary();
    ExecutorService writers = Executors.newFixedThreadPool(threads);
    try (Options options = new Options().setCreateIfMissing(true);
        RocksDB store = RocksDB.open(options, directory.toString())) {
      long self = ProcessHandle.current().pid();
      long before = ProcessUsage.of(self).cpuMicros();
      long start = System.nanoTime();
      List<Future<Long>> counts = new ArrayList<>();
      for (int thread = 0; thread < threads; thread++) {
        int seed = thread;
        counts.add(
            writers.submit(() -> write(store, seed, valueBytes, start + duration.toNanos())));
      }
      long all = 0;
      for (Future<Long> count : counts) {
        all += count.get();
      }
      double seconds = (System.nanoTime() - start) / 1e9;
      double cpu = ProcessUsage.of(self).cpuMicros() - before;
      return new SyncedWrites(all / seconds, cpu / all);
    } catch (RocksDBException | ExecutionException e) {
      throw new IOException("RocksDB does not write to " + directory + ": " + e.getMessage(), e);
    } finally {
      writers.shutdownNow();
    }
  }

  private static long write(RocksDB store, int seed, int valueBytes, long until)
      throws RocksDBException {
    SplittableRandom random = new SplittableRandom(seed);
    byte[] key = new byte[KEY_BYTES];
    byte[] value = new byte[valueBytes];
    random.nextBytes(value);
    long count = 0;
    try (WriteOptions synced = new WriteOptions().setSync(true)) {
      while (System.nanoTime() - until < 0) {
        random.nextBytes(key);
        store.put(synced, key, value);
        count++;
      }
    }
    return count;
  }
}
