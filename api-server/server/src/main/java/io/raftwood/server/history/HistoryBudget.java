package io.raftwood.server.history;

import io.raftwood.raft.Deadline;
import io.raftwood.raft.jraft.history.HistorySize;
import io.raftwood.raft.jraft.history.ReplicaHistory;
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
final class HistoryBudget {
  /** The base snapshots that a replica keeps; half as many when space is wanted. */
  static final int BASES = 8;

  private static final Logger LOG = LoggerFactory.getLogger(HistoryBudget.class);
  private static final Duration ALARM_TIME = Duration.ofHours(1);

  private final Duration retention;
  private final long maxBytes;
  private volatile long bytes;
  private volatile String cause = "";
  private volatile Deadline alarmEnd = Deadline.after(Duration.ZERO);

  HistoryBudget(Duration retention, long maxBytes) {
    this.retention = retention;
    this.maxBytes = maxBytes;
  }

  /**
   * Drops what is too old or too much. History leaves as much space free as it is charged, so that
   * it shrinks step by step before the disk is short.
   *
   * @param ampleBytes measures what can be added to the disk before it is short
   */
  void enforce(Collection<ReplicaHistory> histories, LongSupplier ampleBytes) throws IOException {
    long charged = measure(histories);
    long limit = Math.min(maxBytes, charged / 2 + ampleBytes.getAsLong() / 2);
    for (ReplicaHistory history : histories) {
      history.resume();
      history.expire(retention);
      history.thin(charged > limit ? BASES / 2 : BASES);
    }
    while (charged > limit && measure(histories) > limit) {
      // A moment needs all groups, and a quiet group's old base may serve the present.
      Optional<ReplicaHistory> oldest =
          histories.stream()
              .filter(history -> history.oldestEndMillis().isPresent())
              .min(Comparator.comparingLong(history -> history.oldestEndMillis().orElseThrow()));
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
  void suspend(Collection<ReplicaHistory> histories) throws IOException {
    raise("was dropped, because disk space was short");
    for (ReplicaHistory history : histories) {
      history.suspend();
    }
    bytes = 0;
  }

  /**
   * Returns the bytes that are charged to the limits. Each replica's largest base is free: a flush
   * leaves all that it deletes to history at once, and takes no more disk space by that.
   */
  long measure(Collection<ReplicaHistory> histories) throws IOException {
    long sum = 0;
    long free = 0;
    for (ReplicaHistory history : histories) {
      HistorySize size = history.size();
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
