package io.raftwood.raft;

import io.raftwood.level.Feature;

/**
 * The work budget of one command, query or transaction, in bytes read; a row and a step of a
 * pattern count as the bytes that take as long. It is charged where the work is done, by the
 * storage view and the matcher, and only for what follows from the log and the live rows: so every
 * replica stops at the same row. To change a price or the limit of a write takes a new feature
 * level. For one thread.
 */
public final class WorkAccount {
  /** The limit of a command: all others of its group wait for it. */
  public static final long COMMAND_MAX = 1L << 30;

  /** The limit of a query; an expensive one gets a thread of its own. */
  public static final long QUERY_MAX = 2L << 30;

  /** The limit of a query on an I/O thread; one that needs more is run again elsewhere. */
  private static final long SHORT_QUERY_MAX = 4L << 20;

  private static final int SHORT_SEARCH_ROWS = 1000;

  /** The limit of a read-only transaction, unless that of one that writes is higher. */
  public static final long READ_TRANSACTION_MAX = 1L << 30;

  /** The cost of finding a row whose key has up to this many bytes. */
  private static final int ROW_BYTES = 256;

  private static final int REMOVED_ROW_BYTES = 128;

  /** The cost of one of {@link #steps}. */
  public static final int STEP_BYTES = 4;

  /** The cost of reading a row that the transaction has in memory. */
  private static final int CACHED_ROW_BYTES = 32;

  private static final int WRITTEN_ROW_BYTES = 64;
  private static final int COPIED_BYTES_PER_WORK = 8;

  private final long limit;
  private final Kind kind;
  private final TransactionMemory memory;
  private long spent;
  private boolean waived;

  private enum Kind {
    USUAL,
    SHORT_QUERY,
    LEGACY
  }

  /** Thrown when the work exceeds its limit. The account's owner undoes the changes. */
  public static final class ExceededException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean ofMemory;

    ExceededException(boolean ofMemory) {
      // Without a stack trace: it becomes a reply.
      super(ofMemory ? "too much memory" : "too much work", null, false, false);
      this.ofMemory = ofMemory;
    }

    /** Whether it is the limit of the {@link TransactionMemory}. */
    public boolean isOfMemory() {
      return ofMemory;
    }
  }

  private WorkAccount(long limit, TransactionMemory memory, Kind kind) {
    this.memory = memory;
    this.limit = limit;
    this.kind = kind;
  }

  public static WorkAccount of(long limit) {
    return of(limit, TransactionMemory.unlimited());
  }

  /** An account that also limits the memory. */
  public static WorkAccount of(long limit, TransactionMemory memory) {
    return new WorkAccount(limit, memory, Kind.USUAL);
  }

  /** An account for a query on an I/O thread. */
  public static WorkAccount ofShortQuery() {
    return new WorkAccount(SHORT_QUERY_MAX, TransactionMemory.unlimited(), Kind.SHORT_QUERY);
  }

  /** An account for a write below {@link Feature#METERED_WORK}: keys and patterns are free. */
  public static WorkAccount legacy(long limit) {
    return new WorkAccount(limit, TransactionMemory.unlimited(), Kind.LEGACY);
  }

  /**
   * Whether replicas of earlier builds do the same work. Then the same rows have to be read as they
   * read, even where fewer would do, or one replica would refuse what another applies.
   */
  public boolean isLegacy() {
    return kind == Kind.LEGACY;
  }

  /** Whether a query that exceeds this account is run again with a larger one. */
  public boolean isOfShortQuery() {
    return kind == Kind.SHORT_QUERY;
  }

  /** Ends a short query at once if {@code rows} more would exceed it; charges nothing. */
  public void expectRows(long rows) {
    if (isOfShortQuery() && rows > (limit - spent) / ROW_BYTES) {
      throw new ExceededException(false);
    }
  }

  /**
   * A search among so many {@code rows} has {@code passed} some. One that does not end soon is
   * {@linkplain #expectRows expected} to read them all, so that little of it is repeated.
   */
  public void searching(long passed, long rows) {
    if (passed == SHORT_SEARCH_ROWS) {
      expectRows(rows - passed);
    }
  }

  /** Charges a row that was read or looked for, or the end of a range. */
  public void row(int keyBytes, int valueBytes) {
    long price = rowPrice(keyBytes, valueBytes);
    memory.read(price);
    charge(price);
  }

  private long rowPrice(int keyBytes, int valueBytes) {
    return (isLegacy() ? ROW_BYTES : Math.max(ROW_BYTES, keyBytes)) + (long) valueBytes;
  }

  /** Charges a row that the transaction has read or written before, beside copying it. */
  public void cachedRow(int keyBytes, int valueBytes) {
    memory.read(rowPrice(keyBytes, valueBytes));
    charge(Math.max(CACHED_ROW_BYTES, keyBytes));
  }

  /** Charges a row that is put or deleted, beside copying it. */
  public void writtenRow(int keyBytes) {
    charge(Math.max(WRITTEN_ROW_BYTES, keyBytes));
  }

  /** Charges a copy within memory. */
  public void copied(long bytes) {
    charge(bytes / COPIED_BYTES_PER_WORK);
  }

  /** Charges rows that a scan has stepped over because the same transaction removed them. */
  public void removedRows(long rows) {
    charge(rows * REMOVED_ROW_BYTES);
  }

  /** Charges steps of a pattern. */
  public void steps(long steps) {
    charge(isLegacy() ? 0 : steps * STEP_BYTES);
  }

  /** Runs {@code work}, which is of constant size, free of charge. */
  public void waive(Runnable work) {
    waived = true;
    try {
      work.run();
    } finally {
      waived = false;
    }
  }

  public TransactionMemory memory() {
    return memory;
  }

  public long limit() {
    return limit;
  }

  /** What was charged so far; the last charge may have passed the limit. */
  public long spent() {
    return spent;
  }

  private void charge(long bytes) {
    spent += waived ? 0 : bytes;
    if (spent > limit) {
      throw new ExceededException(false);
    }
  }
}
