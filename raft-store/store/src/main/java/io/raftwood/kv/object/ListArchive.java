package io.raftwood.kv.object;

import io.raftwood.backup.Archive.Landing;
import io.raftwood.backup.PageBuilder;
import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.ElementItem;
import io.raftwood.kv.ListEnd;
import io.raftwood.kv.ListIndex;
import java.util.List;
import java.util.Optional;

/**
 * The part of {@link ObjectArchive} that is about lists. The items of a list have to arrive in
 * order, and may arrive again. Clients may push and pop meanwhile, so its length does not tell
 * which item is the next one: the detail of its head does. Pure functions.
 */
final class ListArchive {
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
    long next = next(list, rule, index);
    if (index > next) {
      return Landing.REFUSED;
    }
    if (index == next) {
      list.push(ListEnd.RIGHT, List.of(item.value()));
      FoundObject now = list.object().found().orElseThrow();
      list.object().reshape(now.size(), now.floor(), ListIndex.of(index + 1));
    } else if (rule == RestoreRule.OVERWRITE) {
      list.set(index, item.value());
    } else {
      return Landing.KEPT;
    }
    return Landing.WRITTEN;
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
