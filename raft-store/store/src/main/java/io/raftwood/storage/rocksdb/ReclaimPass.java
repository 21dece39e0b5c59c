package io.raftwood.storage.rocksdb;

import io.raftwood.storage.Tablet.Reclaim;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * One reclaim in a database: a compaction of all keys, which drops the dead rows, and then rounds
 * of further ones, which collect the garbage that this has left in blob files. Each goes piece by
 * piece, so that a new snapshot can let go of the old files in between, and so that it can go on
 * where a full disk has stopped it. Not thread-safe.
 */
final class ReclaimPass {
  /** Each piece also takes along what was written since the last one, so there are few. */
  private static final int PIECES_MAX = 16;

  private final RocksDB db;
  private final BlobPolicy blobs;
  private final Compactions compactions;
  private final long pieceBytesMin;
  private final boolean full;
  private final boolean forced;

  /** Where the next piece begins; null before the first. */
  private byte[] next;

  /** The share of the blob files that this round collects; 0 before the first. */
  private double oldest;

  /** The sum of those shares. */
  private double collected;

  /**
   * Only a {@code full} reclaim has more than one round. A {@code forced} one rewrites all of the
   * last level.
   */
  ReclaimPass(
      RocksDB db,
      BlobPolicy blobs,
      Compactions compactions,
      long pieceBytesMin,
      boolean full,
      boolean forced) {
    this.forced = forced;
    this.db = db;
    this.blobs = blobs;
    this.compactions = compactions;
    this.pieceBytesMin = pieceBytesMin;
    this.full = full;
  }

  Reclaim step() throws RocksDBException {
    byte[] last = endOfPiece();
    // The last level has rows that the snapshot of DeletedBlobs has kept, and refers to blobs.
    BlobPolicy.Compaction piece = () -> compactions.run(next, last, forced || blobs.mayExist());
    if (!(oldest > 0 ? blobs.collect(oldest, piece) : piece.run())) {
      return Reclaim.STOPPED;
    }
    next = last == null ? null : Arrays.copyOf(last, last.length + 1);
    if (next != null) {
      return Reclaim.ADVANCED;
    }
    boolean first = oldest == 0;
    // Twice through all files leaves only the garbage of later writes, which may never end.
    oldest = first || (full && collected < 2) ? blobs.shareToCollect() : 0;
    collected += oldest;
    if (oldest == 0) {
      return Reclaim.DONE;
    }
    return first && blobs.tableBytes() < pieceBytesMin ? step() : Reclaim.ADVANCED;
  }

  /** The last key of the next piece; null if that has all the rest. */
  private byte[] endOfPiece() throws RocksDBException {
    long pieceBytes = Math.max(pieceBytesMin, blobs.tableBytes() / PIECES_MAX);
    List<LiveFileMetaData> files = new ArrayList<>(db.getLiveFilesMetaData());
    files.removeIf(file -> next != null && Arrays.compareUnsigned(file.largestKey(), next) < 0);
    files.sort(Comparator.comparing(LiveFileMetaData::largestKey, Arrays::compareUnsigned));
    long bytes = 0;
    for (int at = 0; at < files.size() - 1; at++) {
      bytes += files.get(at).size();
      if (bytes >= pieceBytes) {
        return files.get(at).largestKey();
      }
    }
    return null;
  }
}
