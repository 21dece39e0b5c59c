package io.raftwood.raft.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.WorkAccount;
import java.util.HashSet;
import java.util.Set;

/**
 * The budget that the commands of one log entry share for writing data that they do not carry: a
 * few bytes can rewrite a value of many mebibytes, and every node holds all of an entry's writes in
 * memory at once. An exhausted budget stays exhausted, so all commands after the first refused one
 * are refused too. Deterministic: equal on every replica. Not thread-safe.
 */
public final class EntryBudget {
  private static final long BYTES_MAX = 32L << 20;

  /** Less than the smallest ring of events, which has to hold them until a node has read them. */
  private static final long MESSAGE_BYTES_MAX = 12L << 20;

  /** A row's charge besides its bytes, which keeps range deletions to about 10,000 rows. */
  private static final int RANGE_ROW_BYTES = 3 << 10;

  private static final int REMOVED_ROWS_MAX = 10_000;
  private static final long REMOVED_BYTES_MAX = 8 << 20;

  /** Bounds the sum of {@link WorkAccount}s: hundreds of commands may each reach their limit. */
  private static final long WORK_MAX = 512L << 20;

  private static final long PEEKED_BYTES_MAX = 16 << 20;

  private final long entryIndex;
  private final Set<Bytes> lookedUp = new HashSet<>();
  private boolean suspended;
  private long ignored;
  private long left = BYTES_MAX;
  private long messageBytesLeft = MESSAGE_BYTES_MAX;
  private long workLeft = WORK_MAX;
  private long removedRowsLeft = REMOVED_ROWS_MAX;
  private long removedBytesLeft = REMOVED_BYTES_MAX;
  private long peekBytesLeft = PEEKED_BYTES_MAX;
  private long expiredFields;
  private long purgeable;

  /** For work outside of the log. */
  public EntryBudget() {
    this(0);
  }

  public EntryBudget(long entryIndex) {
    this.entryIndex = entryIndex;
  }

  /** The log index of the entry, or 0. The view of a database does not show the position. */
  public long entryIndex() {
    return entryIndex;
  }

  /** Notes that a value of {@code bytes} was written. */
  public void take(long bytes) {
    left -= suspended ? 0 : bytes;
    ignored += bytes;
  }

  /** Notes that a range deletion has read a row of {@code bytes}, whether it removes it or not. */
  public void takeRangeRow(long bytes) {
    take(RANGE_ROW_BYTES + bytes);
  }

  /** Ignores {@link #take} during a transaction that has a memory limit of its own. */
  public void suspend() {
    suspended = true;
    ignored = 0;
  }

  /** Whether more has been ignored since {@link #suspend} than a whole budget has. */
  public boolean isOverdrawn() {
    return ignored > BYTES_MAX;
  }

  /**
   * Ends {@link #suspend}, and takes the {@code bytes} that the transaction leaves in the batch.
   */
  public void resume(long bytes) {
    suspended = false;
    take(bytes);
  }

  /** Whether a message of {@code bytes} may be published. If not, nothing is left. */
  public boolean takeMessage(long bytes) {
    messageBytesLeft -= bytes;
    left = messageBytesLeft < 0 ? 0 : left - bytes;
    return messageBytesLeft >= 0;
  }

  /**
   * Notes that a row of {@code bytes} was read and may be written again: work each time, but memory
   * only once.
   */
  public void takeLookup(Bytes key, long bytes) {
    workLeft -= bytes;
    left -= lookedUp.add(key) ? bytes : 0;
  }

  /**
   * Whether {@code rows} more may be removed at once with what they belong to. If not, a purge has
   * to remove them later: short commands could have millions of rows removed.
   */
  public boolean takeRemoved(long rows) {
    boolean fits = rows <= removedRowsLeft && removedBytesLeft > 0;
    removedRowsLeft -= fits ? rows : 0;
    return fits;
  }

  /**
   * Whether the next one of these rows, which has so many bytes, may be removed at once, too: to
   * remove a row means to read it. The last one may take more than there is.
   */
  public boolean takeRemovedBytes(long bytes) {
    boolean fits = removedBytesLeft > 0;
    removedBytesLeft -= bytes;
    return fits;
  }

  /** How much more may be read uncharged, to count the bytes of what is removed. */
  public long peekBytes() {
    return peekBytesLeft;
  }

  /** The last row may take more than there is. */
  public void takePeeked(long bytes) {
    peekBytesLeft -= bytes;
  }

  /** Notes the work of a command or transaction that has ended, whether it was done or undone. */
  public void takeWork(WorkAccount account) {
    workLeft -= account.isLegacy() ? 0 : account.spent();
  }

  /** Whether the entry may do more work; the last command may do more than there is left. */
  public boolean hasWorkLeft() {
    return workLeft > 0;
  }

  /** Notes that expired hash fields were removed. It is for statistics, and limits nothing. */
  public void noteExpiredFields(long count) {
    expiredFields += count;
  }

  /** How many expired fields were noted since the last call. */
  public long drainExpiredFields() {
    long count = expiredFields;
    expiredFields = 0;
    return count;
  }

  /** Notes written {@code items} that a purge may have to remove. It changes no outcome. */
  public void notePurgeable(long items) {
    purgeable += items;
  }

  public long purgeable() {
    return purgeable;
  }

  /** Exhausts the budget. */
  public void end() {
    left = 0;
  }

  /** Whether nothing was written yet. */
  public boolean isWhole() {
    return left == BYTES_MAX;
  }

  /** Whether a command may write; the last one may take more than there is. */
  public boolean isLeft() {
    return left > 0 && hasWorkLeft();
  }
}
