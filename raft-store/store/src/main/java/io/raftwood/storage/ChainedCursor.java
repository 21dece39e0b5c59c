package io.raftwood.storage;

import io.raftwood.bytes.Bytes;
import java.util.List;
import java.util.Optional;

/** Scans several ranges of a view that does not change, one after the other. */
final class ChainedCursor implements StorageCursor {
  private final StorageView view;
  private final List<KeyRange> ranges;
  private final boolean backward;
  private int opened;
  private Optional<StorageCursor> current = Optional.empty();

  private ChainedCursor(StorageView view, List<KeyRange> ranges, boolean backward) {
    this.view = view;
    this.ranges = ranges;
    this.backward = backward;
  }

  /** The {@code ranges} are disjoint and ascending; there may be none. */
  static StorageCursor of(StorageView view, List<KeyRange> ranges, boolean backward) {
    ChainedCursor chain = new ChainedCursor(view, ranges, backward);
    return ranges.size() == 1 ? chain.openNext() : chain;
  }

  private StorageCursor openNext() {
    opened++;
    return backward
        ? view.scanBackward(ranges.get(ranges.size() - opened))
        : view.scan(ranges.get(opened - 1));
  }

  @Override
  public boolean next() {
    while (current.isEmpty() || !current.get().next()) {
      if (opened == ranges.size()) {
        return false;
      }
      current.ifPresent(StorageCursor::close);
      current = Optional.of(openNext());
    }
    return true;
  }

  @Override
  public Bytes key() {
    return current.orElseThrow().key();
  }

  @Override
  public Bytes value() {
    return current.orElseThrow().value();
  }

  @Override
  public void close() {
    opened = ranges.size();
    current.ifPresent(StorageCursor::close);
  }
}
