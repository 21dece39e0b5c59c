package io.raftwood.storage;

import io.raftwood.bytes.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Rows that were changed, each as the last change left it. */
public interface ChangedRows {
  /** The ranges that were deleted before those changes. */
  default List<KeyRange> deletedRanges() {
    return List.of();
  }

  /** Number of changed keys. */
  int changes();

  /** Hands over each key with its new value; without one the row was deleted. */
  void forEach(BiConsumer<Bytes, Optional<Bytes>> row);
}
