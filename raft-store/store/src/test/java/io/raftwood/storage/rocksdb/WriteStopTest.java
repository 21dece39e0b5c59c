package io.raftwood.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.DiskReads;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class WriteStopTest {
  /** A range deletion starts such a flush, and its commit must not fail with it. */
  @Test
  void aFlushThatIsRefusedDuringAWriteStopIsNoFailure(@TempDir Path directory)
      throws RocksDBException {
    RocksDbLibrary.load(directory.resolve("native"));
    try (SharedResources shared = new SharedResources(RocksDbSettings.DEFAULT, DiskReads.INLINE);
        Options options = new Options(shared.creating()).setMaxWriteBufferNumber(2);
        RocksDB db = RocksDB.open(options, directory.resolve("db").toString())) {
      BlobPolicy blobs = new BlobPolicy(db, shared.blobTabletBytesMin(), shared.blobRoundBytes());
      Compactions compactions = new Compactions(db);
      DeletedSpace garbage = new DeletedSpace(db, blobs, compactions, shared.compactionBytes());
      CommittedRows rows = new CommittedRows(db, shared, garbage);
      db.pauseBackgroundWork();
      while (db.getLongProperty("rocksdb.is-write-stopped") == 0) {
        db.put(shared.writing(), Bytes.utf8("k").toArray(), new byte[1]);
        assertThat(rows.startFlush()).isTrue();
      }

      assertThat(rows.startFlush()).isFalse();

      db.continueBackgroundWork();
      compactions.close();
      garbage.release();
    }
  }
}
