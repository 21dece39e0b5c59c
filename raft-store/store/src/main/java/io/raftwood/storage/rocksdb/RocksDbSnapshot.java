package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.Gaps;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.StorageSnapshot;
import io.raftwood.storage.UseGate;
import java.util.Optional;
import org.rocksdb.RocksDBException;

/**
 * A snapshot of one tablet; thread-safe. Holds one use of the tablet's gate, which its creator has
 * entered, until closed. Its cursors stand on their own and may outlive it.
 */
final class RocksDbSnapshot implements StorageSnapshot {
  private final UseGate gate = new UseGate(() -> new IllegalStateException("snapshot is closed"));
  private final Scans scans;
  private final Moment moment;
  private final Gaps.Stamp stamp;

  /**
   * Takes over {@code moment}.
   *
   * @param stamp of the tablet's gaps before that moment
   */
  RocksDbSnapshot(Scans scans, Moment moment, Gaps.Stamp stamp) {
    this.scans = scans;
    this.moment = moment;
    this.stamp = stamp;
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    gate.enter();
    try {
      return read(key);
    } catch (RocksDBException e) {
      throw new StorageException("cannot read from a snapshot", e);
    } finally {
      gate.leave();
    }
  }

  private Optional<Bytes> read(Bytes key) throws RocksDBException {
    try {
      return StoredValues.getSmall(scans.db(), moment.options(), key);
    } catch (StoredValues.LargeValueException large) {
      return large.read(scans.db(), moment.options(), key);
    }
  }

  @Override
  public StorageCursor scan(KeyRange range) {
    return cursor(range, false);
  }

  @Override
  public StorageCursor scanBackward(KeyRange range) {
    return cursor(range, true);
  }

  private StorageCursor cursor(KeyRange range, boolean backward) {
    gate.enter();
    try {
      scans.gate().share();
      return scans.of(moment, stamp, range, backward);
    } finally {
      gate.leave();
    }
  }

  @Override
  public void close() {
    if (gate.shut()) {
      moment.release();
      scans.gate().leave();
    }
  }
}
