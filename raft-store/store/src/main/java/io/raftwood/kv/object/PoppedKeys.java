package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.level.Feature;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.RowSweep;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageBatch;
import java.util.Optional;

/**
 * Tracks the keys of one database to which popped elements may still be returned. A pop of the last
 * element removes its key, so only a row of its own can tell whether a client has deleted that key
 * since.
 */
public record PoppedKeys(StorageBatch batch) {

  /** All marks; the key follows this prefix. */
  public static final KeyRange MARKS = KeyRange.prefix(row(Bytes.EMPTY));

  /** Deletes the marks of foreign keys. */
  public static final RowSweep TRIM =
      RowSweep.deleting(MARKS, (ownership, key) -> ownership.isForeign(key.slice(2)));

  private static final Bytes FLUSHED = Bytes.of(Keyspace.RECEIPT.tag(), 4);
  private static final Layout<Long> REVISION = Layout.inFormat(1, f -> f.varint(n -> n));

  /**
   * A key with receipts.
   *
   * @param since the revision of the first: older ones are of a key that was deleted
   */
  private record Mark(long since, long receipts) {
    static final Layout<Mark> LAYOUT =
        Layout.inFormat(1, f -> new Mark(f.varint(Mark::since), f.varint(Mark::receipts)));
  }

  private static Bytes row(Bytes key) {
    return Bytes.of(Keyspace.RECEIPT.tag(), Keyspace.RECEIPT_MARKS).concat(key);
  }

  /** A client deletes or replaces {@code key}: nothing that was popped from it goes back. */
  public static void forget(ApplyContext context, Bytes key) {
    if (Feature.SEQUENCES.isEnabledAt(context.level())
        && context.batch().get(row(key)).isPresent()) {
      context.batch().delete(row(key));
    }
  }

  /** Like {@link #forget}, for all keys and the pops before {@code revision}. */
  public void forgetAll(long revision) {
    batch.put(FLUSHED, REVISION.encode(revision));
  }

  /** Notes a receipt for a pop from {@code key} at {@code revision}. */
  public void add(Bytes key, long revision) {
    Mark mark = batch.get(row(key)).map(Mark.LAYOUT::decode).orElse(new Mark(revision, 0));
    batch.put(row(key), Mark.LAYOUT.encode(new Mark(mark.since(), mark.receipts() + 1)));
  }

  /** Takes back an {@link #add}; returns whether the elements of that pop may go back. */
  public boolean remove(Bytes key, long revision) {
    Optional<Mark> found = batch.get(row(key)).map(Mark.LAYOUT::decode);
    if (found.isEmpty() || found.get().since() > revision) {
      return false;
    }
    Mark mark = found.get();
    if (mark.receipts() == 1) {
      batch.delete(row(key));
    } else {
      batch.put(row(key), Mark.LAYOUT.encode(new Mark(mark.since(), mark.receipts() - 1)));
    }
    return batch.get(FLUSHED).map(REVISION::decode).orElse(0L) < revision;
  }
}
