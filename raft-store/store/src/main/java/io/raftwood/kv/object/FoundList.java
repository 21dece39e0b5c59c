package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ListEnd;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import java.util.Optional;

/**
 * A read-only view of an existing list. Its elements have consecutive positions and are read by
 * them, so no read steps over the rows that pops have removed. Indexes count from 0 at the left
 * end.
 */
public record FoundList(FoundObject object) {
  /** Most scans are short, and this many lookups cost about as much as opening a cursor. */
  private static final int LOOKUPS = 8;

  public long size() {
    return object.size();
  }

  /** The element at {@code index}, which must exist. */
  public Bytes get(long index) {
    return FieldRow.value(object.view().get(key(index)).orElseThrow(this::gap));
  }

  /** The {@code count} elements that follow the first {@code skipped}, seen {@code from} an end. */
  public Walk walk(ListEnd from, long skipped, long count) {
    return new Walk(from == ListEnd.RIGHT, skipped, count);
  }

  private Bytes key(long index) {
    return ObjectKeys.position(object.row().number(), object.row().firstPosition() + index);
  }

  private IllegalStateException gap() {
    return new IllegalStateException("the list number " + object.row().number() + " has a gap");
  }

  /** A walk over elements. It begins before the first one. */
  public final class Walk implements AutoCloseable {
    private final boolean backward;
    private final long skipped;
    private final long count;
    private long passed;
    private Optional<StorageCursor> rows = Optional.empty();
    private Bytes value = Bytes.EMPTY;

    private Walk(boolean backward, long skipped, long count) {
      this.backward = backward;
      this.skipped = skipped;
      this.count = count;
    }

    /** Goes to the next element; false if there is none. */
    public boolean next() {
      if (passed == count) {
        return false;
      }
      passed++;
      value = passed <= LOOKUPS ? get(index()) : scanned();
      return true;
    }

    private Bytes scanned() {
      if (rows.isEmpty()) {
        rows = Optional.of(rest());
      }
      if (!rows.get().next()) {
        throw gap();
      }
      return FieldRow.value(rows.get().value());
    }

    private StorageCursor rest() {
      return backward
          ? object.view().scanBackward(KeyRange.of(key(size() - skipped - count), key(index() + 1)))
          : object.view().scan(KeyRange.of(key(index()), key(skipped + count)));
    }

    /** The index of the current element. */
    public long index() {
      return backward ? size() - skipped - passed : skipped + passed - 1;
    }

    public Bytes value() {
      return value;
    }

    @Override
    public void close() {
      rows.ifPresent(StorageCursor::close);
    }
  }
}
