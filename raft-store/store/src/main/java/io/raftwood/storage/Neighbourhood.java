package io.raftwood.storage;

import io.raftwood.bytes.Bytes;
import java.util.Optional;

/** The default search for neighbouring keys, with two cursors. Pure functions. */
final class Neighbourhood {
  private Neighbourhood() {}

  /** Both cursors of {@code view} must show the same moment. */
  static Neighbours walk(StorageView view, KeyRange range, Bytes point) {
    try (StorageCursor down = view.first(below(range, point), true, 1);
        StorageCursor up = view.first(from(range, point), false, 2)) {
      Optional<Bytes> below = next(down);
      Optional<Bytes> found = next(up);
      boolean exact = found.filter(point::equals).isPresent();
      return new Neighbours(below, exact, exact ? next(up) : found);
    }
  }

  private static Optional<Bytes> next(StorageCursor cursor) {
    return cursor.next() ? Optional.of(cursor.key()) : Optional.empty();
  }

  private static KeyRange below(KeyRange range, Bytes point) {
    boolean cut = range.to().isEmpty() || point.compareTo(range.to().get()) < 0;
    return cut ? new KeyRange(range.from(), Optional.of(point)) : range;
  }

  private static KeyRange from(KeyRange range, Bytes point) {
    return point.compareTo(range.from()) > 0 ? new KeyRange(point, range.to()) : range;
  }
}
