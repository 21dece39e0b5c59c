package io.raftwood.raft.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.raft.WorkAccount;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.ReadAhead;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.List;
import java.util.Optional;

/**
 * A view that charges every row that it shows to a {@link WorkAccount}, and throws what that
 * throws. The view below does not change while it is read. For one thread.
 */
public sealed class MeteredView implements StorageView permits MeteredBatch {
  private static final int ROW_OVERHEAD = 100;

  private final StorageView view;
  private final WorkAccount account;

  public MeteredView(StorageView view, WorkAccount account) {
    this.view = view;
    this.account = account;
  }

  /** Where other work of the same request is charged, too. */
  public WorkAccount account() {
    return account;
  }

  @Override
  public StorageView within(Bytes prefix) {
    return new MeteredView(view.within(prefix), account);
  }

  @Override
  public StorageView unprefixed() {
    return new MeteredView(view.unprefixed(), account);
  }

  StorageView unmetered() {
    return view;
  }

  /**
   * Whether {@link AscendingLookups} may read by a cursor. A short query is better off with the row
   * cache, and a cursor would write out the buffered rows.
   */
  boolean mayScanForLookups() {
    return !account.isOfShortQuery();
  }

  void charge(int keyBytes, int valueBytes) {
    account.row(keyBytes, valueBytes);
    // A command may keep every row for its reply, and encode it there.
    MemoryMeter.use(ROW_OVERHEAD + 2L * (keyBytes + valueBytes));
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    Optional<Bytes> found = view.get(key);
    charge(key.length(), found.isPresent() ? found.get().length() : 0);
    return found;
  }

  @Override
  public Optional<Bytes> peek(Bytes key) {
    return view.peek(key);
  }

  @Override
  public void prefetch(List<Bytes> keys) {
    view.prefetch(keys);
  }

  @Override
  public Optional<ReadAhead> readAhead() {
    return view.readAhead();
  }

  @Override
  public StorageCursor scan(KeyRange range) {
    return new MeteredCursor(view.scan(range));
  }

  @Override
  public StorageCursor scanBackward(KeyRange range) {
    return new MeteredCursor(view.scanBackward(range));
  }

  @Override
  public StorageCursor first(KeyRange range, boolean backward, int least) {
    return new MeteredCursor(view.first(range, backward, least));
  }

  /** Keeps the present row, since the cursor below may copy it each time that it is asked. */
  private final class MeteredCursor implements StorageCursor {
    private final StorageCursor cursor;
    private Bytes key = Bytes.EMPTY;
    private Bytes value = Bytes.EMPTY;
    private boolean closed;

    MeteredCursor(StorageCursor cursor) {
      this.cursor = cursor;
    }

    @Override
    public boolean next() {
      try {
        boolean there = cursor.next();
        key = there ? cursor.key() : Bytes.EMPTY;
        value = there ? cursor.value() : Bytes.EMPTY;
        charge(key.length(), value.length());
        return there;
      } catch (RuntimeException e) {
        // A caller that skips rows before it returns the cursor would not close it.
        close();
        throw e;
      }
    }

    @Override
    public Bytes key() {
      return key;
    }

    @Override
    public Bytes value() {
      return value;
    }

    @Override
    public void close() {
      if (!closed) {
        closed = true;
        cursor.close();
      }
    }
  }
}
