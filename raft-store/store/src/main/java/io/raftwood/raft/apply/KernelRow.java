package io.raftwood.raft.apply;

import io.raftwood.level.FeatureLevel;

/**
 * The kernel's kinds of rows: the second byte of keys in the META space. Never reused. Those from
 * 100 are the state machines'.
 */
enum KernelRow {
  /** The {@link Position}; the whole key. */
  POSITION(0),
  /** A remembered result, by idempotency key. */
  RESULT(1),
  /** When a remembered result is forgotten, by time. */
  RESULT_EXPIRY(2),
  /** The group's {@link FeatureLevel}, once it was raised; the whole key. */
  LEVEL(3),
  /** The {@link TimeRow}; the whole key. */
  TIME(4),
  /** The {@link OwnershipRow}; the whole key. */
  OWNERSHIP(5),
  /** The {@link WatchMark}s; the whole key. */
  WATCH_MARKS(6);

  private final int tag;

  KernelRow(int tag) {
    this.tag = tag;
  }

  int tag() {
    return tag;
  }
}
