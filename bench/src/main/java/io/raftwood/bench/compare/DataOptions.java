package io.raftwood.bench.compare;

import io.raftwood.bench.load.DurationConverter;
import java.time.Duration;
import picocli.CommandLine.Option;

/** The options for the data of a comparison, and for the disk that holds it. */
final class DataOptions {
  @Option(names = "--keys", defaultValue = "20000", description = "number of distinct keys (20000)")
  int keys;

  @Option(names = "--value-bytes", defaultValue = "100", description = "value size in bytes (100)")
  int valueBytes;

  @Option(
      names = "--slow-disk",
      paramLabel = "DELAY",
      defaultValue = "0ms",
      converter = DurationConverter.class,
      description =
          "once the keys are loaded, delay each read of RocksDB's files, such as by 1ms;"
              + " for Raftwood and Kvrocks, needs a C compiler")
  Duration readDelay;

  boolean hasSlowDisk() {
    return !readDelay.isZero();
  }
}
