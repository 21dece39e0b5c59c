package io.raftwood.storage.rocksdb;

import io.raftwood.memory.MemoryPlan;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;

/** A node-wide pool of arrays for rows that RocksDB does not have yet. Thread-safe. */
final class RowMemory {
  /** The size of each array: small enough not to be a humongous allocation. */
  static final int PIECE_BYTES = 1 << 17;

  /** The heap budget for arrays being filled; those being written may take as much again. */
  static final int BYTES_MAX = Math.toIntExact(MemoryPlan.UNWRITTEN_ROWS.bytes()) / 2;

  /** So many are lent before {@link #isSpent}. */
  static final int PIECES_MAX = BYTES_MAX / PIECE_BYTES;

  private final Deque<byte[]> free = new ArrayDeque<>();
  private volatile int filling;
  private volatile int leaving;

  /** An array with arbitrary content, even beyond the limit: see {@link #isSpent}. */
  synchronized byte[] lend() {
    filling++;
    return free.isEmpty() ? new byte[PIECE_BYTES] : free.pop();
  }

  /** Takes note that the rows in so many arrays are being written. */
  synchronized void leave(int pieces) {
    filling -= pieces;
    leaving += pieces;
  }

  /** Takes arrays back whose rows were written, and that nobody reads any more. */
  synchronized void takeBack(Collection<byte[]> pieces) {
    leaving -= pieces.size();
    int missing = Math.max(0, PIECES_MAX - filling - free.size());
    pieces.stream().limit(missing).forEach(free::push);
  }

  /** Whether the budget is spent: a tablet must then write its buffered rows before it goes on. */
  boolean isSpent() {
    int lent = filling;
    return lent >= PIECES_MAX || lent + leaving >= 2 * PIECES_MAX;
  }
}
