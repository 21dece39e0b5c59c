package io.raftwood.server.client;

import io.raftwood.memory.ByteBudget;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.raft.failure.OverloadedException;

/**
 * One request's share of the node's memory account while it executes: its encoded command, and the
 * data collected for its reply. Thread-safe.
 */
public final class Reservation {
  /** Reservations up to this size are not charged. */
  private static final int FREE_BYTES = 16 << 10;

  private final ByteBudget account;
  private long wanted;
  private long held;
  private boolean closed;

  /** Takes from the account that {@code budget} belongs to. */
  public Reservation(ByteBudget budget) {
    this.account = budget.account();
  }

  /** Reserves {@code bytes} more; if they are not available, reserves nothing and returns false. */
  public synchronized boolean tryAdd(long bytes) {
    long whole = wanted + bytes;
    if (whole > FREE_BYTES) {
      if (closed || !account.tryAcquire(whole - held)) {
        return false;
      }
      held = whole;
    }
    wanted = whole;
    return true;
  }

  /**
   * Reserves {@code bytes} more.
   *
   * @throws OverloadedException when they are not available
   */
  public void add(long bytes) {
    if (!tryAdd(bytes)) {
      throw new OverloadedException("the memory budget for clients is exhausted");
    }
  }

  /** Like {@link #add}, for the copy of a request of {@code length} bytes; a small one is free. */
  public void addCopy(long length) {
    if (length > ByteBudget.SHORT_BYTES) {
      add(MemoryMeter.footprint(length));
    }
  }

  /** Releases everything; the reservation can be reused. */
  public synchronized void release() {
    account.release(held);
    held = 0;
    wanted = 0;
  }

  /** Releases everything and grants no more: work that is still running has no client left. */
  public synchronized void close() {
    release();
    closed = true;
  }
}
