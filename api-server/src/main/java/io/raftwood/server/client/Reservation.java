package io.raftwood.server.client;

import io.raftwood.memory.MemoryMeter;
import io.raftwood.raft.failure.OverloadedException;

/**
 * What one request holds of the node's account while it is carried out: its encoded command, what
 * it has collected for its reply. Thread-safe.
 */
public final class Reservation {
  /** Up to here the memory is not worth counting. */
  private static final int FREE_BYTES = 16 << 10;

  private final ByteBudget account;
  private long wanted;
  private long held;
  private boolean closed;

  /** Takes from the account that {@code budget} belongs to. */
  public Reservation(ByteBudget budget) {
    this.account = budget.account();
  }

  /** Takes {@code bytes} more; false if they are not there, and then nothing is taken. */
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
   * Takes {@code bytes} more.
   *
   * @throws OverloadedException when they are not there
   */
  public void add(long bytes) {
    if (!tryAdd(bytes)) {
      throw new OverloadedException("the memory budget for clients is exhausted");
    }
  }

  /** As {@link #add}, for the copy of a body of {@code length} bytes; a short one is free. */
  public void addCopy(int length) {
    if (length > ByteBudget.SHORT_BYTES) {
      add(MemoryMeter.footprint(length));
    }
  }

  /** Gives back everything; it may be used again. */
  public synchronized void release() {
    account.release(held);
    held = 0;
    wanted = 0;
  }

  /** Gives back everything, and grants no more: nobody waits for what is still at work. */
  public synchronized void close() {
    release();
    closed = true;
  }
}
