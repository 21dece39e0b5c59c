package io.raftwood.raft.apply;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageView;
import java.util.Optional;

/**
 * The row with the lag and the steps of a group's replicated time. There is no such row before the
 * first time step.
 *
 * @param lagMillis how far replicated time was behind the voters' wall clocks at most, when a
 *     leader last compared them
 * @param steppedMillis the sum of all steps
 */
public record TimeRow(long lagMillis, long steppedMillis) {
  private static final Bytes KEY = Bytes.of(Keyspace.META.tag(), KernelRow.TIME.tag());

  /**
   * The stored lag exceeds the real one by margins, and by the time that the voters took to reply.
   */
  private static final long SLACK_MILLIS = 1500;

  /** How far replicated time was behind for certain. */
  public long certainLagMillis() {
    return Math.max(0, lagMillis - SLACK_MILLIS);
  }

  public static Optional<TimeRow> read(StorageView view) {
    return view.get(KEY).map(ByteReader::new).map(row -> new TimeRow(row.u64(), row.u64()));
  }

  void write(StorageBatch batch) {
    batch.put(KEY, new ByteWriter(2 * Long.BYTES).u64(lagMillis).u64(steppedMillis).toBytes());
  }
}
