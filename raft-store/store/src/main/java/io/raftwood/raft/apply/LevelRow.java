package io.raftwood.raft.apply;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageView;

/** The row with a group's {@link FeatureLevel}. A group that was never raised has none. */
public final class LevelRow {
  private static final Bytes KEY = Bytes.of(Keyspace.META.tag(), KernelRow.LEVEL.tag());

  private LevelRow() {}

  /**
   * The level of the group whose rows {@code view} shows.
   *
   * @throws CorruptEntryException when this build does not know it; a fault
   */
  public static int read(StorageView view) {
    int level = view.get(KEY).map(row -> new ByteReader(row).u16()).orElse(FeatureLevel.FIRST);
    requireKnown(level);
    return level;
  }

  static void write(StorageBatch batch, int level) {
    batch.put(KEY, new ByteWriter(Short.BYTES).u16(level).toBytes());
  }

  static void requireKnown(int level) {
    if (level > FeatureLevel.NEWEST) {
      throw new CorruptEntryException(
          "the group is at feature level %d, this build knows levels up to %d: install a newer one"
              .formatted(level, FeatureLevel.NEWEST));
    }
  }
}
