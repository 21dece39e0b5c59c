package io.raftwood.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.ChangedRows;
import io.raftwood.storage.DiskReads;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class LargeCommitTest {
  private static final Bytes KEY = Bytes.utf8("k");
  private static final Bytes LARGE = Bytes.wrap(new byte[UnwrittenRows.COMMIT_BYTES_MAX]);

  /** Runs {@code meanwhile} at each stage of its commit. */
  private record Put(Bytes value, Runnable meanwhile) implements ChangedRows {
    @Override
    public int changes() {
      return 1;
    }

    @Override
    public void forEach(BiConsumer<Bytes, Optional<Bytes>> row) {
      meanwhile.run();
      row.accept(KEY, Optional.of(value));
    }
  }

  @Test
  void readersNeitherWaitForItNorGoBackInTime(@TempDir Path directory) throws RocksDBException {
    RocksDbLibrary.load(directory.resolve("native"));
    try (SharedResources shared = new SharedResources(RocksDbSettings.DEFAULT, DiskReads.INLINE);
        RocksDB db = RocksDB.open(shared.creating(), directory.resolve("db").toString())) {
      BlobPolicy blobs = new BlobPolicy(db, shared.blobTabletBytesMin(), shared.blobRoundBytes());
      Compactions compactions = new Compactions(db);
      DeletedSpace garbage = new DeletedSpace(db, blobs, compactions, shared.compactionBytes());
      CommittedRows rows = new CommittedRows(db, shared, garbage);
      List<Integer> lengths = new ArrayList<>();
      Runnable read =
          () ->
              lengths.addAll(
                  read(rows, range -> new RocksDbCursor(db, shared.reading(), range, false)));
      rows.commit(new Put(Bytes.of(1), () -> {}));
      rows.commit(
          new Put(
              LARGE,
              () -> CompletableFuture.runAsync(read, Thread.ofPlatform().daemon()::start).join()));
      assertThat(lengths).containsOnly(1, LARGE.length());
      read.run();
      assertThat(lengths).isSorted();
      compactions.close();
      garbage.release();
    }
  }

  /** The value's length by a lookup, a short scan and a lookup. */
  private static List<Integer> read(CommittedRows rows, Function<KeyRange, StorageCursor> stored) {
    try {
      rows.write(KeyRange.ALL);
      rows.write();
      int before = rows.get(KEY).orElseThrow().length();
      try (StorageCursor cursor =
          rows.first(KeyRange.ALL, false, 1, stored).orElseGet(() -> stored.apply(KeyRange.ALL))) {
        assertThat(cursor.next()).isTrue();
        return List.of(before, cursor.value().length(), rows.get(KEY).orElseThrow().length());
      }
    } catch (RocksDBException e) {
      throw new AssertionError(e);
    }
  }
}
