package io.raftwood.bench.torture.machine;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * A disk with latency, by a small preloaded library: it delays each read of a table or blob file,
 * except on RocksDB's background threads. Any number of reads can wait at once.
 */
public final class SlowReads {
  // The fields of the control file, as in reads.c.
  private static final int DELAY_NANOS = 0;
  private static final int DELAYED_READS = 1;
  private static final int CONTROL_BYTES = 2 * Long.BYTES;

  private final Map<String, String> environment;
  private final LongBuffer control;

  private SlowReads(Path library, Path file) throws IOException {
    environment = Map.of("LD_PRELOAD", library.toString(), "SLOW_READS_CONTROL", file.toString());
    try (RandomAccessFile shared = new RandomAccessFile(file.toFile(), "rw")) {
      shared.setLength(CONTROL_BYTES);
      control =
          shared
              .getChannel()
              .map(FileChannel.MapMode.READ_WRITE, 0, CONTROL_BYTES)
              .order(ByteOrder.nativeOrder())
              .asLongBuffer();
    }
  }

  /**
   * Compiles the library into {@code directory}. It delays nothing yet.
   *
   * @throws IOException if this machine cannot; the message says what it lacks
   */
  public static SlowReads compile(Path directory) throws IOException {
    Path library = SharedLibrary.compile("reads", directory);
    return new SlowReads(library, library.resolveSibling("reads.control"));
  }

  /** The environment of a process that has this disk. */
  public Map<String, String> environment() {
    return environment;
  }

  /** Sets the delay of each read from now on. */
  public void delayBy(Duration delay) {
    control.put(DELAY_NANOS, delay.toNanos());
  }

  /** How many reads were delayed so far, in all processes. */
  public long delayedReads() {
    return control.get(DELAYED_READS);
  }
}
