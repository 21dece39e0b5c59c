package io.raftwood.kv.object;

import io.raftwood.level.Feature;

/** How many expired records, objects and fields one command may still remove. */
public final class PurgeBudget {
  /** A purge stops once what it has removed reaches this size. */
  private static final long BYTES_MAX = 8 << 20;

  private int rowsLeft;
  private long bytesLeft;

  /** For up to {@code rows} removals in a group of feature level {@code level}. */
  public PurgeBudget(int rows, int level) {
    rowsLeft = rows;
    bytesLeft = Feature.SHORT_PURGES.isEnabledAt(level) ? BYTES_MAX : Long.MAX_VALUE;
  }

  public boolean isLeft() {
    return rowsLeft > 0 && bytesLeft > 0;
  }

  public int rowsLeft() {
    return rowsLeft;
  }

  /** Notes removals that have a limit in bytes of their own. */
  public void takeRows(int rows) {
    rowsLeft -= rows;
  }

  /** Notes one removal; the last may take more bytes than are left. */
  public void take(long bytes) {
    rowsLeft--;
    bytesLeft -= bytes;
  }
}
