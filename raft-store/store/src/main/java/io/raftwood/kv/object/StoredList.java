package io.raftwood.kv.object;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ListEnd;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.row.ObjectKeys;
import java.util.List;
import java.util.Optional;

/**
 * Changes the rows of a list within a command. It only grows and shrinks at its ends, so positions
 * have no gaps. The changes are complete when its object is saved.
 *
 * @param object a list, or nothing yet
 */
public record StoredList(StoredObject object) {
  private static final int FORMAT = 1;

  /** A new list's first position, which allows 2^62 pushes at either end. */
  private static final long FIRST_POSITION = 1L << 62;

  /** The list's current state; empty if absent or expired. */
  public Optional<FoundList> found() {
    return object.found().map(FoundList::new);
  }

  public long size() {
    return object.row().map(ObjectRow::size).orElse(0L);
  }

  /** Adds {@code values} at an end, one after the other. It creates the list if there is none. */
  public void push(ListEnd end, List<Bytes> values) {
    if (object.row().isEmpty()) {
      object.begin(ObjectType.LIST);
    }
    ObjectRow row = object.row().orElseThrow();
    long first = row.tombstones().floor().isEmpty() ? FIRST_POSITION : row.firstPosition();
    long size = row.size();
    for (Bytes value : values) {
      put(row, end == ListEnd.LEFT ? --first : first + size, value);
      size++;
    }
    reshape(first, size);
  }

  /** Removes the elements at an end that were read as {@code values}. */
  public void pop(ListEnd end, List<Bytes> values) {
    discount(values.size(), values.stream().mapToLong(Bytes::length).sum());
    remove(end, values.size());
  }

  /** Removes {@code count} elements, which must exist, at an end, and is charged for no read. */
  public void trim(ListEnd end, long count) {
    discountUnread(end == ListEnd.LEFT ? 0 : size() - count, count);
    remove(end, count);
  }

  private void discount(long count, long valueBytes) {
    object.elements().discount(count * Long.BYTES + valueBytes);
  }

  private void discountUnread(long index, long count) {
    ObjectRow row = object.row().orElseThrow();
    long from = row.firstPosition() + index;
    object.elements().discountUnread(count, i -> ObjectKeys.position(row.number(), from + i));
  }

  private void remove(ListEnd end, long count) {
    ObjectRow row = object.row().orElseThrow();
    long first = row.firstPosition();
    long from = end == ListEnd.LEFT ? first : first + row.size() - count;
    for (long position = from; position < from + count; position++) {
      object.elements().removeDiscounted(ObjectKeys.position(row.number(), position));
    }
    reshape(end == ListEnd.LEFT ? first + count : first, row.size() - count);
  }

  /**
   * Puts {@code values}, the outermost first, in the place of {@code count} elements at an end.
   * Rows that are written again are not deleted first.
   *
   * @param valueBytes the sum of the lengths of those elements
   */
  public void replaceEnd(ListEnd end, long count, long valueBytes, List<Bytes> values) {
    discount(count, valueBytes);
    int overwritten = (int) Math.min(count, values.size());
    int added = values.size() - overwritten;
    remove(end, count - overwritten);
    long size = size();
    for (int i = 0; i < overwritten; i++) {
      overwrite(end == ListEnd.LEFT ? i : size - 1 - i, values.get(added + i));
    }
    for (int i = added - 1; i >= 0; i--) {
      push(end, List.of(values.get(i)));
    }
    if (!values.isEmpty()) {
      ObjectRow row = object.row().orElseThrow();
      object.change(row.withDetail(ListArchive.afterShift(row.detail())), 0);
    }
  }

  /** Replaces the element at {@code index}, which must exist. */
  public void set(long index, Bytes value) {
    discountUnread(index, 1);
    overwrite(index, value);
  }

  private void overwrite(long index, Bytes value) {
    ObjectRow row = object.row().orElseThrow();
    put(row, row.firstPosition() + index, value);
  }

  /** Leaves all rows of the list, which exists, to a purge, and gives it {@code values} instead. */
  public void replace(List<Bytes> values) {
    ObjectRow old = object.row().orElseThrow();
    object.empty();
    object.reshape(0, Bytes.EMPTY, ListArchive.afterShift(old.detail()));
    push(ListEnd.RIGHT, values);
  }

  private void put(ObjectRow row, long position, Bytes value) {
    object
        .elements()
        .add(
            ObjectKeys.position(row.number(), position),
            new ByteWriter(1 + value.length()).u8(FORMAT).raw(value).toBytes());
  }

  private void reshape(long first, long size) {
    Bytes floor = new ByteWriter(Long.BYTES).u64(first).toBytes();
    Bytes detail = object.row().orElseThrow().detail();
    object.reshape(size, floor, ListArchive.within(detail, first, first + size));
  }
}
