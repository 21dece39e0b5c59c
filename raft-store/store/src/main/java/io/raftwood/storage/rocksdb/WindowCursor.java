package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.CacheCounter;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Scans a range in a {@link Window} as far as that reaches, and then in the store. A scan that
 * needed the store leaves a new window of its first rows. Not thread-safe.
 */
final class WindowCursor implements StorageCursor {
  /** A scan that runs out of a window is probably at the head of a queue, and more will follow. */
  private static final int READ_AHEAD = 64;

  private final StorageView store;
  private final KeyRange range;
  private final boolean backward;
  private final Keeper keeper;

  /** Null unless the scan begins in it. */
  private final Window window;

  /** Whether it begins in a window, or the last window's rows have all been taken. */
  private final boolean ofQueue;

  /** The indexes of the window's rows in the range. */
  private final int from;

  private final int to;
  private int shown;

  /** Null until the scan leaves the window. */
  private StorageCursor stored;

  /** Null unless rows are being recorded. */
  private Window recorded;

  private Bytes key = Bytes.EMPTY;
  private Bytes value = Bytes.EMPTY;

  /**
   * The owner of the windows.
   *
   * @param windows is given the new window
   * @param allowsReadAhead is asked before each read-ahead
   */
  record Keeper(Consumer<Window> windows, BooleanSupplier allowsReadAhead) {}

  /**
   * A cursor over {@code range}, which has an end and is not empty.
   *
   * @param known any window of {@code store}, or null
   */
  WindowCursor(StorageView store, KeyRange range, boolean backward, Window known, Keeper keeper) {
    this.store = store;
    this.range = range;
    this.backward = backward;
    this.keeper = keeper;
    window = known != null && beginsIn(known.range()) ? known : null;
    ofQueue = window != null || known != null && known.size() == 0;
    from = window == null ? 0 : window.rank(range.from());
    to = window == null ? 0 : window.rank(range.to().orElseThrow());
  }

  private boolean beginsIn(KeyRange known) {
    Bytes start = backward ? range.to().orElseThrow() : range.from();
    return known.encloses(KeyRange.of(start, start));
  }

  @Override
  public boolean next() {
    if (shown < to - from) {
      int index = backward ? to - 1 - shown : from + shown;
      shown++;
      key = window.key(index);
      value = window.value(index, key).orElseThrow();
      return true;
    }
    if (window != null && window.range().encloses(range)) {
      return false;
    }
    if (stored == null) {
      leaveWindow();
    }
    return nextStored();
  }

  private void leaveWindow() {
    KeyRange rest = range;
    if (window != null) {
      rest =
          backward
              ? KeyRange.of(range.from(), window.range().from())
              : new KeyRange(window.range().to().orElseThrow(), range.to());
    }
    stored = backward ? store.scanBackward(rest) : store.scan(rest);
    recorded = new Window(range);
    for (int index = from; index < to; index++) {
      Bytes known = window.key(index);
      recorded.change(known, window.value(index, known));
    }
  }

  private boolean nextStored() {
    // A read that fails ends the recording, which would have a hole.
    Window growing = recorded;
    recorded = null;
    if (!stored.next()) {
      if (growing != null) {
        keeper.windows().accept(growing);
      }
      return false;
    }
    key = stored.key();
    value = stored.value();
    recorded = growing;
    if (recorded != null && !recorded.change(key, Optional.of(value))) {
      keepBeginning();
    }
    return true;
  }

  private void keepBeginning() {
    if (recorded.size() > 0) {
      Bytes last = recorded.key(backward ? 0 : recorded.size() - 1);
      recorded.narrow(UnwrittenStart.upTo(range, backward, last));
      keeper.windows().accept(recorded);
    }
    recorded = null;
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
    CacheCounter.WINDOW.count(stored == null);
    try (StorageCursor closing = stored) {
      boolean ahead = ofQueue && recorded != null && keeper.allowsReadAhead().getAsBoolean();
      for (int left = ahead ? READ_AHEAD : 0; left > 0 && recorded != null; left--) {
        nextStored();
      }
      if (recorded != null) {
        keepBeginning();
      }
    }
  }
}
