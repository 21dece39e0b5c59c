package io.raftwood.server.pitr;

import io.raftwood.raft.Deadline;
import io.raftwood.raft.jraft.pitr.ArchiveSize;
import io.raftwood.raft.jraft.pitr.ReplicaArchive;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the histories of a node's replicas within their retention and their disk space. For one
 * thread, which waits for the disk; any may read the results.
 */
final class ArchiveBudget {
  /** The base snapshots that a replica keeps; half as many when space is wanted. */
  static final int BASES = 8;

  private static final Logger LOG = LoggerFactory.getLogger(ArchiveBudget.class);
  private static final Duration ALARM_TIME = Duration.ofHours(1);

  private final Duration retention;
  private final long maxBytes;
  private volatile long bytes;
  private volatile String cause = "";
  private volatile Deadline alarmEnd = Deadline.after(Duration.ZERO);

  ArchiveBudget(Duration retention, long maxBytes) {
    this.retention = retention;
    this.maxBytes = maxBytes;
  }

  /**
   * Drops what is too old or too much. History leaves as much space free as it is charged, so that
   * it shrinks step by step before the disk is short.
   *
   * @param ampleBytes measures what can be added to the disk before it is short
   */
  void enforce(Collection<ReplicaArchive> archives, LongSupplier ampleBytes) throws IOException {
    long charged = measure(archives);
    long limit = Math.min(maxBytes, charged / 2 + ampleBytes.getAsLong() / 2);
    for (ReplicaArchive archive : archives) {
      archive.resume();
      archive.expire(retention);
      archive.thin(charged > limit ? BASES / 2 : BASES);
    }
    while (charged > limit && measure(archives) > limit) {
      // A moment needs all groups, and a quiet group's old base may serve the present.
      Optional<ReplicaArchive> oldest =
          archives.stream()
              .filter(archive -> archive.oldestEndMillis().isPresent())
              .min(Comparator.comparingLong(archive -> archive.oldestEndMillis().orElseThrow()));
      if (oldest.isEmpty()) {
        return;
      }
      raise(
          "is shorter than history.retention: "
              + (limit == maxBytes
                  ? "it has reached history.max-bytes"
                  : "the disk or disk.quota has no space for more"));
      oldest.get().dropOldest();
    }
  }

  /** Drops all history, and keeps none until the next {@link #enforce}. */
  void suspend(Collection<ReplicaArchive> archives) throws IOException {
    raise("was dropped, because disk space was short");
    for (ReplicaArchive archive : archives) {
      archive.suspend();
    }
    bytes = 0;
  }

  /**
   * Returns the bytes that are charged to the limits. Each replica's largest base is free: a flush
   * leaves all that it deletes to history at once, and takes no more disk space by that.
   */
  long measure(Collection<ReplicaArchive> archives) throws IOException {
    long sum = 0;
    long free = 0;
    for (ReplicaArchive archive : archives) {
      ArchiveSize size = archive.size();
      sum += size.bytes();
      free += size.largestBaseBytes();
    }
    bytes = sum;
    return sum - free;
  }

  void raise(String why) {
    if (!alarm().equals(Optional.of(why))) {
      LOG.warn("history {}; see docs/operations/history.md", why);
    }
    cause = why;
    alarmEnd = Deadline.after(Collections.min(List.of(retention, ALARM_TIME)));
  }

  /** Why history was cut short, if that happened lately. */
  Optional<String> alarm() {
    return alarmEnd.passed() ? Optional.empty() : Optional.of(cause);
  }

  /** The size of the files that only history holds, as last measured. */
  long bytes() {
    return bytes;
  }
}
