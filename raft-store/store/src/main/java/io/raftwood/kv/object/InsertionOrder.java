package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.StorageCursor;
import java.util.ArrayList;
import java.util.List;

/** A cursor over the rows of a small hash by their serials. It holds them all in memory. */
final class InsertionOrder implements StorageCursor {
  private final List<Row> rows;
  private int at = -1;

  private record Row(long serial, Bytes key, Bytes value) {}

  /** Reads the {@code count} rows of {@code stored}, and closes it. */
  InsertionOrder(StorageCursor stored, int count) {
    rows = new ArrayList<>(count);
    try (stored) {
      while (stored.next()) {
        Bytes value = stored.value();
        rows.add(new Row(FieldRow.serial(value), stored.key(), value));
      }
    }
    rows.sort((one, other) -> Long.compare(one.serial, other.serial));
  }

  @Override
  public boolean next() {
    return ++at < rows.size();
  }

  @Override
  public Bytes key() {
    return rows.get(at).key;
  }

  @Override
  public Bytes value() {
    return rows.get(at).value;
  }

  @Override
  public void close() {
    // It holds no native memory.
  }
}
