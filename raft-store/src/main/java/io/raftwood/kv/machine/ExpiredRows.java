package io.raftwood.kv.machine;

import io.raftwood.raft.machine.QueryClock;

/** Counts the expired records that one page passes. A page with a cursor ends after many. */
final class ExpiredRows {
  private static final int ROWS_MAX = 10_000;
  private static final int BYTES_MAX = 32 << 20;

  private final QueryClock clock;
  private int rows;
  private long bytes;

  ExpiredRows(QueryClock clock) {
    this.clock = clock;
  }

  void pass(int bytesRead) {
    rows++;
    bytes += bytesRead;
  }

  /** Never within a log entry, whose result must be that of earlier releases. */
  boolean isExhausted() {
    return (rows >= ROWS_MAX || bytes >= BYTES_MAX) && !clock.isOfEntry();
  }
}
