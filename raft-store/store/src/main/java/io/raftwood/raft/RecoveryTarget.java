package io.raftwood.raft;

import java.time.Instant;

/**
 * Where a replay of history ends: at the last entry that is beyond neither limit.
 *
 * @param index a log index, or {@link #ANY}
 * @param millis a replicated time, or {@link #ANY}
 */
public record RecoveryTarget(long index, long millis) {
  /** No limit. */
  public static final long ANY = Long.MAX_VALUE;

  public static RecoveryTarget ofIndex(long index) {
    return new RecoveryTarget(index, ANY);
  }

  public static RecoveryTarget ofTime(long millis) {
    return new RecoveryTarget(ANY, millis);
  }

  public boolean isTime() {
    return index == ANY;
  }

  @Override
  public String toString() {
    return isTime() ? Instant.ofEpochMilli(millis).toString() : "index " + index;
  }
}
