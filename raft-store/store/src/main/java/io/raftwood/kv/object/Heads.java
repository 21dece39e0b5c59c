package io.raftwood.kv.object;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.raft.machine.RowMemo;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageView;
import java.util.Optional;

/** Reads and writes the heads of objects, so that a transaction decodes each once. */
final class Heads {
  private static final int FORMAT = 1;
  private static final RowMemo<Optional<ObjectRow>> MEMO = new RowMemo<>();

  private Heads() {}

  /** The object called {@code name}, expired or not. */
  static Optional<ObjectRow> find(StorageView view, Bytes name) {
    return MEMO.recall(view, name).orElseGet(() -> read(view, name));
  }

  private static Optional<ObjectRow> read(StorageView view, Bytes name) {
    Optional<Bytes> row = view.get(ObjectKeys.head(name));
    return MEMO.note(view, name, row.map(ObjectRow::decode), row.orElse(Bytes.EMPTY).length());
  }

  /** A number that no object of the group has had. */
  static long nextNumber(StorageBatch batch) {
    long number = batch.get(ObjectKeys.LAST_NUMBER).map(Heads::number).orElse(0L) + 1;
    batch.assumeUnused(ObjectKeys.rowsFrom(number));
    batch.put(
        ObjectKeys.LAST_NUMBER, new ByteWriter(1 + Long.BYTES).u8(FORMAT).u64(number).toBytes());
    return number;
  }

  private static long number(Bytes row) {
    return new ByteReader(row.slice(1)).u64();
  }

  static void put(StorageBatch batch, Bytes name, ObjectRow head) {
    Bytes row = head.encode();
    batch.put(ObjectKeys.head(name), row);
    MEMO.note(batch, name, Optional.of(head), row.length());
  }

  static void delete(StorageBatch batch, Bytes name) {
    batch.delete(ObjectKeys.head(name));
    MEMO.note(batch, name, Optional.empty(), 0);
  }
}
