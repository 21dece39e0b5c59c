package io.raftwood.server.client.port;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * The file descriptors that the clients of all ports may take. A store that cannot open a file ends
 * the node, so they get only what leaves it a reserve. Thread-safe.
 */
final class FileDescriptors {
  private static final int RESERVE_MAX = 4096;

  /** Counting takes a millisecond for some thousand descriptors. */
  private static final long COUNT_NANOS = Duration.ofSeconds(1).toNanos();

  private final long limit;
  private final LongSupplier open;
  private final LongSupplier nanos;
  private final AtomicInteger ofClients = new AtomicInteger();
  private final AtomicLong countedAt;
  private volatile long ofOthers;

  /**
   * Counts at once.
   *
   * @param open counts all descriptors of the process
   */
  FileDescriptors(long limit, LongSupplier open, LongSupplier nanos) {
    this.limit = limit;
    this.open = open;
    this.nanos = nanos;
    countedAt = new AtomicLong(nanos.getAsLong());
    ofOthers = open.getAsLong();
  }

  static FileDescriptors ofProcess() {
    long limit =
        ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
            .getMaxFileDescriptorCount();
    return new FileDescriptors(limit, FileDescriptors::countOpen, System::nanoTime);
  }

  /** The JVM's own count throws an {@link Error} if no descriptor is left for it. */
  private static long countOpen() {
    String[] open = new File("/proc/self/fd").list();
    return open == null ? Integer.MAX_VALUE : open.length;
  }

  /** Clients have taken so many more, or fewer. */
  void add(int count) {
    ofClients.addAndGet(count);
  }

  /** How many more clients may take; negative if they have too many. */
  long left() {
    long last = countedAt.get();
    long now = nanos.getAsLong();
    if (now - last >= COUNT_NANOS && countedAt.compareAndSet(last, now)) {
      ofOthers = open.getAsLong() - ofClients.get();
    }
    return limit - Math.min(limit / 4, RESERVE_MAX) - ofOthers - ofClients.get();
  }
}
