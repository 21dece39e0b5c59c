package io.raftwood.raft;

import java.util.Locale;

/** The level of free disk space, from most to least. It decides which writes a node accepts. */
public enum DiskSpace {
  /** Enough. */
  AMPLE,
  /** An operator should act; nothing is refused yet. */
  SHORT,
  /** Writes that add data are refused; deletes go on, using the reserve. */
  FULL,
  /** The reserve is nearly spent: deletes are refused too, until space is freed. */
  EXHAUSTED;

  /** Whether this level has no more free space than {@code other}. */
  public boolean atMost(DiskSpace other) {
    return compareTo(other) >= 0;
  }

  /** The level with less free space. */
  public DiskSpace orLess(DiskSpace other) {
    return atMost(other) ? this : other;
  }

  /** The name shown to operators. */
  public String token() {
    return name().toLowerCase(Locale.ROOT);
  }
}
