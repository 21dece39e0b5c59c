package io.raftwood.bench.compare;

import io.raftwood.bench.floor.SyncedWrites;
import io.raftwood.bench.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * This machine's lower bounds for the cost of durable writes.
 *
 * @param syncMicros an append with {@code fdatasync}, in microseconds
 * @param one RocksDB under one writer
 * @param many RocksDB under {@link #WRITERS} writers
 */
record Floors(double syncMicros, SyncedWrites one, SyncedWrites many) {
  private static final int WRITERS = 64;
  private static final Duration DURATION = Duration.ofSeconds(3);

  static Floors measure(Path directory, int valueBytes) throws IOException, InterruptedException {
    return new Floors(
        DiskSync.micros(directory),
        SyncedWrites.measure(directory.resolve("floor-1"), 1, valueBytes, DURATION),
        SyncedWrites.measure(directory.resolve("floor-many"), WRITERS, valueBytes, DURATION));
  }

  /** For people, a line each. */
  List<String> notes() {
    return List.of(
        String.format(Locale.ROOT, "disk: %.0f us for an append with fdatasync", syncMicros),
        String.format(
            Locale.ROOT,
            "RocksDB alone, each put synced: %.0f/s by one thread; %.0f/s, %.1f us CPU each, by %d",
            one.perSecond(),
            many.perSecond(),
            many.cpuMicros(),
            WRITERS));
  }

  JsonObject json() {
    return new JsonObject()
        .put("fdatasync_us", syncMicros)
        .put("rocksdb_1_per_second", one.perSecond())
        .put("rocksdb_64_per_second", many.perSecond())
        .put("rocksdb_64_cpu_us", many.cpuMicros());
  }
}
