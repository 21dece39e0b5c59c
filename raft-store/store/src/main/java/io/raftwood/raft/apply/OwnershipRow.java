package io.raftwood.raft.apply;

import io.raftwood.bytes.Bytes;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageView;

/** The row with a group's {@link Ownership}. A group that never prepared a split has none. */
public final class OwnershipRow {
  private static final Bytes KEY = Bytes.of(Keyspace.META.tag(), KernelRow.OWNERSHIP.tag());

  private OwnershipRow() {}

  public static Ownership read(StorageView view) {
    return view.get(KEY).map(Ownership.LAYOUT::decode).orElse(Ownership.INITIAL);
  }

  static void write(StorageBatch batch, Ownership ownership) {
    batch.put(KEY, Ownership.LAYOUT.encode(ownership));
  }
}
