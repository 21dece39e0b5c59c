package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageView;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A write-back buffer for the branches of a {@link RankTree}, within one command. Every member
 * changes all branches above it: without this, a command with many members would decode and encode
 * them once for each, and be charged for that.
 *
 * <p>What is read from here is not charged, so the capacity is part of the format.
 */
final class BranchBuffer {
  private static final int CAPACITY = 4096;

  private final int capacity;
  private final Map<Bytes, RankBranch> dirty = new LinkedHashMap<>();

  private BranchBuffer(int capacity) {
    this.capacity = capacity;
  }

  /** Keeps changed branches until {@link #flush}, or until it is full. */
  static BranchBuffer writeBack() {
    return new BranchBuffer(CAPACITY);
  }

  /** Keeps nothing. */
  static BranchBuffer writeThrough() {
    return new BranchBuffer(0);
  }

  Optional<RankBranch> get(StorageView view, Bytes key) {
    RankBranch kept = dirty.get(key);
    return kept != null ? Optional.of(kept) : view.get(key).map(RankBranch::decode);
  }

  void put(StorageBatch batch, Bytes key, RankBranch branch) {
    dirty.put(key, branch);
    if (dirty.size() > capacity) {
      flush(batch);
    }
  }

  void delete(StorageBatch batch, Bytes key) {
    dirty.remove(key);
    batch.delete(key);
  }

  void flush(StorageBatch batch) {
    dirty.forEach((key, branch) -> batch.put(key, branch.encode()));
    dirty.clear();
  }
}
