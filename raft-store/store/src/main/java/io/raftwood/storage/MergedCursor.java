package io.raftwood.storage;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.OverlayBatch.Row;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Merges the base's entries with the overlay's; on equal keys the overlay wins. The overlay is
 * looked up at each step and never read ahead: whether an earlier change of the batch is already in
 * the base or still in the overlay must make no difference to what a cursor shows.
 */
final class MergedCursor implements StorageCursor {
  private final StorageCursor base;
  private final Supplier<NavigableMap<Bytes, Row>> sorted;
  private final OverlayUsage usage;
  private final KeyRange range;
  private final boolean backward;
  private boolean started;
  private boolean baseValid;
  private boolean baseConsumed = true;
  private Bytes key = Bytes.EMPTY;
  private Bytes value = Bytes.EMPTY;

  MergedCursor(
      StorageCursor base,
      Supplier<NavigableMap<Bytes, Row>> sorted,
      OverlayUsage usage,
      KeyRange range,
      boolean backward) {
    this.sorted = sorted;
    this.usage = usage;
    this.base = base;
    this.range = range;
    this.backward = backward;
  }

  @Override
  public boolean next() {
    Optional<Row> change = started ? changeBehind(key) : first();
    started = true;
    while (hasBaseHead() || change.isPresent()) {
      if (take(change)) {
        return true;
      }
      change = changeBehind(key);
    }
    return false;
  }

  /** The base moves on only when its next row is needed, which may be large or far away. */
  private boolean hasBaseHead() {
    if (baseConsumed) {
      baseConsumed = false;
      baseValid = base.next();
    }
    return baseValid;
  }

  /** Consumes the nearer head; {@code false} if that was a deletion. */
  private boolean take(Optional<Row> change) {
    int order = compareHeads(change);
    if (order < 0) {
      key = base.key();
      value = base.value();
      baseConsumed = true;
      return true;
    }
    Row head = change.orElseThrow();
    baseConsumed = order == 0;
    key = head.key;
    value = head.value.orElse(Bytes.EMPTY);
    usage.removedPassed += head.value.isPresent() ? 0 : 1;
    return head.value.isPresent();
  }

  private int compareHeads(Optional<Row> change) {
    if (change.isEmpty()) {
      return -1;
    }
    if (!baseValid) {
      return 1;
    }
    int order = base.key().compareTo(change.get().key);
    return backward ? -order : order;
  }

  private Optional<Row> first() {
    if (range.isEmpty()) {
      return Optional.empty();
    }
    if (!backward) {
      return inRange(sorted.get().ceilingEntry(range.from()));
    }
    return inRange(
        range.to().isPresent()
            ? sorted.get().lowerEntry(range.to().get())
            : sorted.get().lastEntry());
  }

  private Optional<Row> changeBehind(Bytes last) {
    return inRange(backward ? sorted.get().lowerEntry(last) : sorted.get().higherEntry(last));
  }

  private Optional<Row> inRange(Map.Entry<Bytes, Row> entry) {
    return Optional.ofNullable(entry)
        .map(Map.Entry::getValue)
        .filter(found -> range.contains(found.key));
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
    base.close();
  }
}
