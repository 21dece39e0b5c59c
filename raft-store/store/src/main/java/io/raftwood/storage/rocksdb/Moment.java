package io.raftwood.storage.rocksdb;

import io.raftwood.storage.Gaps;
import java.util.concurrent.atomic.AtomicInteger;
import org.rocksdb.RocksDB;
import org.rocksdb.Snapshot;

/** A reference-counted RocksDB snapshot. Thread-safe. */
final class Moment {
  private final RocksDB db;
  private final Snapshot snapshot;
  private final Reading options;
  private final AtomicInteger users = new AtomicInteger(1);

  /** Gaps found by this snapshot's scans: under writes, the tablet's gaps help only later ones. */
  private final Gaps gaps = new Gaps();

  Moment(RocksDB db, Reading base) {
    this.db = db;
    snapshot = db.getSnapshot();
    options = base.at(snapshot);
  }

  Reading options() {
    return options;
  }

  Gaps gaps() {
    return gaps;
  }

  Moment share() {
    users.incrementAndGet();
    return this;
  }

  void release() {
    if (users.decrementAndGet() == 0) {
      options.close();
      db.releaseSnapshot(snapshot);
      snapshot.close();
    }
  }
}
