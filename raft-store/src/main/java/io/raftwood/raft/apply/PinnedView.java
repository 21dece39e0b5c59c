package io.raftwood.raft.apply;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Neighbours;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageSnapshot;
import io.raftwood.storage.StorageView;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * A moving tablet as it is at one position, without a snapshot, which would have all rows that wait
 * in memory written and not use their cache. Each look is checked afterwards, and throws {@link
 * OvertakenException} if there was a commit. A cursor is of the moment of its call, so a commit
 * during the walk does no harm. For one query, and one thread.
 *
 * <p>The first row that is read may be of a later position: alone it is of one position, too. Then
 * a second look throws, and so does {@link #confirm}.
 */
final class PinnedView implements StorageView {
  private final StorageView tablet;
  private final long index;
  private final LongSupplier committing;
  private boolean looked;
  private boolean overtaken;
  private boolean wantsSnapshot;

  /** The query has to begin again. It comes often under load, so it has no stack. */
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
  public Neighbours neighbours(KeyRange range, Bytes point) {
    Neighbours found = tablet.neighbours(range, point);
    check();
    return found;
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
