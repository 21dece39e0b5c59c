package io.raftwood.raft;

import io.raftwood.level.FeatureLevel;

/**
 * The work budget of one command, query or transaction, in bytes read; a row and a step of a
 * pattern count as the bytes that take as long. It is charged where the work is done, by the
 * storage view and the matcher, and only for what follows from the log and the live rows: so every
 * replica stops at the same row. To change a price or the limit of a write takes a new feature
 * level. For one thread.
 */
public final class WorkAccount {
  /** The {@link FeatureLevel} from which writes pay for all their work. */
  public static final int LEVEL = FeatureLevel.RELEASE_1_0;

  /** The limit of a command: all others of its group wait for it. */
  public static final long COMMAND_MAX = 1L << 30;

  /** The limit of a query; an expensive one gets a thread of its own. */
  public static final long QUERY_MAX = 2L << 30;

  /** The limit of a query on an I/O thread; one that needs more is run again elsewhere. */
  public static final long SHORT_QUERY_MAX = 4L << 20;

  /** The limit of a large transaction that writes. */
  public static final long TRANSACTION_MAX = 384L << 20;

  /** The limit of a read-only transaction. */
  public static final long READ_TRANSACTION_MAX = 1L << 30;

  /** The cost of finding a row whose key has up to this many bytes. */
  private static final int ROW_BYTES = 256;

  private static final int REMOVED_ROW_BYTES = 128;
  private static final int STEP_BYTES = 4;

  private final long limit;
  private final boolean legacy;
  private long spent;

  /** Thrown when the work exceeds its limit. The account's owner undoes the changes. */
  public static final class ExceededException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ExceededException() {
      // Without a stack trace: it becomes a reply.
      super("too much work", null, false, false);
    }
  }

  private WorkAccount(long limit, boolean legacy) {
    this.limit = limit;
    this.legacy = legacy;
  }

  public static WorkAccount of(long limit) {
    return new WorkAccount(limit, false);
  }

  /** An account for a write below {@link #LEVEL}: keys and patterns are free. */
  public static WorkAccount legacy(long limit) {
    return new WorkAccount(limit, true);
  }

  /**
   * Whether replicas of earlier builds do the same work. Then the same rows have to be read as they
   * read, even where fewer would do, or one replica would refuse what another applies.
   */
  public boolean isLegacy() {
    return legacy;
  }

  /** Charges a row that was read or looked for, or the end of a range. */
  public void row(int keyBytes, int valueBytes) {
    charge((legacy ? ROW_BYTES : Math.max(ROW_BYTES, keyBytes)) + (long) valueBytes);
  }

  /** Charges rows that a scan has stepped over because the same transaction removed them. */
  public void removedRows(long rows) {
    charge(rows * REMOVED_ROW_BYTES);
  }

  /** Charges steps of a pattern. */
  public void steps(long steps) {
    charge(legacy ? 0 : steps * STEP_BYTES);
  }

  /** What was charged so far; the last charge may have passed the limit. */
  public long spent() {
    return spent;
  }

  private void charge(long bytes) {
    spent += bytes;
    if (spent > limit) {
      throw new ExceededException();
    }
  }
}
