package io.raftwood.kv.object;

import io.raftwood.backup.Archive.Landing;
import io.raftwood.backup.PageBuilder;
import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.ListEnd;
import io.raftwood.kv.redis.ListIndex;
import java.util.List;
import java.util.Optional;

/**
 * The part of {@link ObjectArchive} that is about lists. The items of a list have to arrive in
 * order, and may arrive again. Clients may push and pop meanwhile, so its length does not tell
 * which item is the next one: the detail of its head does. While an import overwrites a list in
 * pieces, the detail has the positions of the old elements that are left instead. Pure functions.
 */
final class ListArchive {
  private static final int POSITIONS_BYTES = 2 * Long.BYTES;

  private ListArchive() {}

  /**
   * Adds elements to the page; returns the last one's index if the page ends first.
   *
   * @param last the index at which the previous page has ended; empty = from the beginning
   */
  static Optional<Bytes> take(FoundList list, Bytes name, Optional<Bytes> last, PageBuilder page) {
    if (last.isPresent() && !ListIndex.isOne(last.get())) {
      // That page has ended in an object of another type.
      return Optional.empty();
    }
    long first = Math.min(list.size(), last.map(index -> ListIndex.index(index) + 1).orElse(0L));
    ObjectRow row = list.object().row();
    try (FoundList.Walk walk = list.walk(ListEnd.LEFT, first, list.size() - first)) {
      while (walk.next()) {
        Bytes index = ListIndex.of(walk.index());
        page.add(
            new ElementItem(
                    row.type(),
                    name,
                    row.created(),
                    row.modRevision(),
                    row.expiryMillis(),
                    index,
                    walk.value())
                .encode());
        if (page.isFull()) {
          return Optional.of(index);
        }
      }
    }
    return Optional.empty();
  }

  /** Puts an item into a list that exists or was just begun. It does not save it. */
  static Landing put(StoredList list, RestoreRule rule, ElementItem item) {
    long index = ListIndex.index(item.element());
    if (rule.continues()) {
      return goOn(list, rule, index, item.value());
    }
    long next = next(list, rule, index);
    if (index > next) {
      return Landing.REFUSED;
    }
    if (index == next) {
      append(list, index, item.value());
    } else if (rule == RestoreRule.OVERWRITE) {
      list.set(index, item.value());
    } else {
      return Landing.KEPT;
    }
    return Landing.WRITTEN;
  }

  private static void append(StoredList list, long index, Bytes value) {
    list.push(ListEnd.RIGHT, List.of(value));
    note(list, ListIndex.of(index + 1));
  }

  private static void note(StoredList list, Bytes detail) {
    FoundObject now = list.object().found().orElseThrow();
    list.object().reshape(now.size(), now.floor(), detail);
  }

  /** A list without a detail is one that clients have begun anew. */
  private static Landing goOn(StoredList list, RestoreRule rule, long index, Bytes value) {
    Bytes detail = list.object().row().orElseThrow().detail();
    if (rule.overwrites() && (index == 0 || detail.length() == POSITIONS_BYTES)) {
      overwrite(list, index, value);
    } else if (detail.isEmpty() || detail.equals(ListIndex.of(index))) {
      append(list, index, value);
    } else {
      // Another import has written to it, or it is not known which elements are old.
      return Landing.REFUSED;
    }
    return Landing.WRITTEN;
  }

  /** Replaces the first old element that clients have left, or else appends. */
  private static void overwrite(StoredList list, long index, Bytes value) {
    ObjectRow row = list.object().row().orElseThrow();
    long first = row.size() == 0 ? 0 : row.firstPosition();
    long from = first;
    long to = first + row.size();
    if (index > 0) {
      ByteReader old = new ByteReader(row.detail());
      from = Math.max(from, old.u64());
      to = Math.min(to, old.u64());
    }
    if (from < to) {
      list.set(from - first, value);
      note(list, from + 1 == to ? ListIndex.of(index + 1) : positions(from + 1, to));
    } else {
      append(list, index, value);
    }
  }

  private static Bytes positions(long from, long to) {
    return new ByteWriter(POSITIONS_BYTES).u64(from).u64(to).toBytes();
  }

  /** The detail of a list that has only these positions: a push may reuse those of popped ones. */
  static Bytes within(Bytes detail, long from, long to) {
    if (detail.length() != POSITIONS_BYTES) {
      return detail;
    }
    ByteReader old = new ByteReader(detail);
    return positions(Math.max(from, old.u64()), Math.min(to, old.u64()));
  }

  /** The detail once elements have got other positions: no item may go by the former ones. */
  static Bytes afterShift(Bytes detail) {
    return detail.length() == POSITIONS_BYTES ? ListIndex.of(ListIndex.MAX) : detail;
  }

  /** The index of the item that would be appended. */
  private static long next(StoredList list, RestoreRule rule, long index) {
    if (list.size() == 0) {
      // Workers may have drained what a restore has brought so far.
      return rule == RestoreRule.RESTORE ? index : 0;
    }
    if (rule == RestoreRule.OVERWRITE) {
      return list.size();
    }
    Bytes detail = list.object().found().orElseThrow().detail();
    // Nothing is added to a list that clients have made.
    return detail.isEmpty() ? Long.MAX_VALUE : ListIndex.index(detail);
  }
}
