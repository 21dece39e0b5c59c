package io.raftwood.raft.apply;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageSnapshot;
import io.raftwood.storage.StorageView;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * An optimistic view of a live tablet at one position. It avoids a snapshot, which would write out
 * all buffered rows and bypass the row cache. Each read is validated afterwards, and throws {@link
 * OvertakenException} if there was a commit. A cursor shows the state at its creation, so a commit
 * during the scan does no harm. For one query, and one thread.
 *
 * <p>The first row read may be from a later position, since one row alone is consistent. A second
 * read then throws, and so does {@link #confirm}.
 */
final class PinnedView implements StorageView {
  private final StorageView tablet;
  private final long index;
  private final LongSupplier committing;
  private boolean looked;
  private boolean overtaken;
  private boolean wantsSnapshot;

  /** Thrown when the query has to restart. Frequent under load, so it has no stack trace. */
  static final class OvertakenException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    OvertakenException() {
      super("a commit has overtaken the query", null, false, false);
    }
  }

  /**
   * Pins {@code tablet}, which was at the log index {@code index} a moment ago.
   *
   * @param committing the index of the last commit that has begun
   */
  PinnedView(StorageView tablet, long index, LongSupplier committing) {
    this.tablet = tablet;
    this.index = index;
    this.committing = committing;
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    Optional<Bytes> row = tablet.get(key);
    if (looked) {
      check();
    } else {
      looked = true;
      overtaken = hasMoved();
    }
    return row;
  }

  @Override
  public void prefetch(List<Bytes> keys) {
    tablet.prefetch(keys);
  }

  @Override
  public StorageCursor scan(KeyRange range) {
    return checked(tablet.scan(range));
  }

  @Override
  public StorageCursor scanBackward(KeyRange range) {
    return checked(tablet.scanBackward(range));
  }

  @Override
  public StorageCursor first(KeyRange range, boolean backward, int least) {
    return checked(tablet.first(range, backward, least));
  }

  @Override
  public StorageSnapshot moment() {
    wantsSnapshot = true;
    StorageSnapshot moment = tablet.moment();
    checkOrClose(moment::close);
    return moment;
  }

  /** Throws unless all that was read is of the pinned position, and so goes with its time. */
  void confirm() {
    if (overtaken) {
      throw new OvertakenException();
    }
  }

  /** Whether the query has asked for a snapshot: its next attempt may as well begin with one. */
  boolean wantsSnapshot() {
    return wantsSnapshot;
  }

  private StorageCursor checked(StorageCursor cursor) {
    checkOrClose(cursor::close);
    return cursor;
  }

  private void checkOrClose(Runnable close) {
    try {
      check();
    } catch (RuntimeException e) {
      close.run();
      throw e;
    }
  }

  private void check() {
    looked = true;
    overtaken = overtaken || hasMoved();
    confirm();
  }

  /** A large commit takes its time to become visible; until then the old rows are good. */
  private boolean hasMoved() {
    return committing.getAsLong() > index && Position.read(tablet).index() != index;
  }
}
