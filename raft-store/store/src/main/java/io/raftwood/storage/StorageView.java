package io.raftwood.storage;

import io.raftwood.bytes.Bytes;
import java.util.List;
import java.util.Optional;

/** Read access to ordered byte keys. A reader cannot write, by type. */
public interface StorageView {
  /**
   * The value stored under {@code key}.
   *
   * @throws StorageException when the store cannot be read; a fault
   */
  Optional<Bytes> get(Bytes key);

  /** Like {@link #get}, but it is not charged, and changes the price of no later read. */
  default Optional<Bytes> peek(Bytes key) {
    return get(key);
  }

  /**
   * Says that the rows under {@code keys} are about to be read, one after the other. Changes
   * nothing but what that costs.
   */
  default void prefetch(List<Bytes> keys) {}

  /** Present for a batch of a tablet on disk, but not for prefixed views of it. */
  default Optional<ReadAhead> readAhead() {
    return Optional.empty();
  }

  /**
   * The entries of {@code range} in ascending key order. The cursor shows one moment: that of the
   * call. It must be closed.
   */
  StorageCursor scan(KeyRange range);

  /** The entries of {@code range} in descending key order, else as {@link #scan}. */
  StorageCursor scanBackward(KeyRange range);

  /**
   * The first entries of {@code range}, of the moment of the call: {@code least} of them if there
   * are so many. What follows may be missing. For short walks among rows that often change, which
   * make it cheaper than a scan.
   */
  default StorageCursor first(KeyRange range, boolean backward, int least) {
    return backward ? scanBackward(range) : scan(range);
  }

  /** The keys of {@code range} next to {@code point}, which may lie outside it, at one moment. */
  default Neighbours neighbours(KeyRange range, Bytes point) {
    return Neighbourhood.walk(this, range, point);
  }

  /**
   * A snapshot of this view, for a result made of several reads. A view that does not change while
   * it is read (a snapshot; a batch, by its own thread) returns itself, so {@code moment} must be
   * closed before its view.
   */
  default StorageSnapshot moment() {
    return new StableView(this);
  }

  /** The rows whose keys begin with {@code prefix}, shown without it. */
  default StorageView within(Bytes prefix) {
    return new PrefixedView(this, prefix);
  }

  /** The view of which this one is a part {@link #within} a prefix; else this one. */
  default StorageView unprefixed() {
    return this;
  }
}
