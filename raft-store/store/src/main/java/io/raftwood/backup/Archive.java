package io.raftwood.backup;

import io.raftwood.bytes.Bytes;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.StorageView;
import java.util.List;
import java.util.Optional;

/**
 * The export and import of one family's data as backup items; an item is a record, an entry or a
 * tree node with all its metadata. Stateless and thread-safe; {@link #put} is deterministic and
 * runs on the apply thread.
 */
public interface Archive {
  /** The family whose content this is, as in log entries; never reused. */
  int family();

  /**
   * The page of items after {@code after}.
   *
   * @param view a consistent snapshot
   * @param after the previous page's cursor, empty = from the beginning; valid in any view of any
   *     group
   * @param bytesMax the page ends after the item that reaches this, so one item always fits
   * @throws io.raftwood.bytes.MalformedBytesException when {@code after} is not a cursor
   */
  ArchivePage page(StorageView view, Bytes after, int bytesMax);

  /**
   * Like {@link #page}, but in the order in which the items are stored, which reads each block of
   * the tablet once. A cursor is then valid only in the view that it came from.
   */
  default ArchivePage pageAsStored(StorageView view, Bytes after, int bytesMax) {
    return page(view, after, bytesMax);
  }

  /**
   * About how many items there are, for progress estimates. Reads a row for each table or tree, not
   * the items.
   */
  long count(StorageView view);

  /**
   * The slot that places an item by {@code rule}, 0..1023.
   *
   * @throws io.raftwood.bytes.MalformedBytesException when it is not an item, or breaks a limit:
   *     what this accepts, {@link #put} can apply
   */
  int slotOf(Bytes item, SlotRule rule);

  /**
   * The lowest {@link FeatureLevel} of groups that may be given an item.
   *
   * @throws io.raftwood.bytes.MalformedBytesException when it is not an item
   */
  default int level(Bytes item) {
    return FeatureLevel.FIRST;
  }

  /** Whether items can be put by {@code rule}. */
  boolean allows(RestoreRule rule);

  /**
   * Puts an item; idempotent while no client removes it, unless the rule continues keys.
   *
   * @throws io.raftwood.bytes.MalformedBytesException when it is not an item
   */
  Landing put(ApplyContext context, RestoreRule rule, Bytes item);

  /** Divides {@code items} into the units for which {@code rule} decides. */
  default List<List<Bytes>> units(RestoreRule rule, List<Bytes> items) {
    return items.stream().map(List::of).toList();
  }

  /** Puts one of the {@link #units}. */
  default Landing putUnit(ApplyContext context, RestoreRule rule, List<Bytes> unit) {
    return put(context, rule, unit.get(0));
  }

  /** Puts {@code units} one after the other, and returns the outcome of each. */
  default List<Landing> putUnits(ApplyContext context, RestoreRule rule, List<List<Bytes>> units) {
    return units.stream().map(unit -> putUnit(context, rule, unit)).toList();
  }

  /** Reads the rows that {@link #putUnit} will. It may change {@code scratch}. */
  default void prefetch(ApplyContext scratch, RestoreRule rule, List<Bytes> unit) {
    putUnit(scratch, rule, unit);
  }

  /** Names what {@code item} is a part of, unless it has landed as it should. */
  default Optional<Unstored> unstored(Bytes item, Landing landing) {
    return Optional.empty();
  }

  /** Whether only Redis' clients have written the keys of database 0 among the items. */
  default boolean isRedisAlone(StorageView view) {
    return true;
  }

  /** Notes that {@code items} come from a source that is not known to be Redis' alone. */
  default void markShared(ApplyContext context, List<Bytes> items) {}

  /** The outcome of putting an item. */
  enum Landing {
    /** The item was written. */
    WRITTEN,
    /** It was written in the place of a live record or key. */
    REPLACED,
    /** The stored data is at least as new, and is kept. */
    KEPT,
    /** The item had expired; nothing changed. */
    EXPIRED,
    /** The name has another kind, or the list lacks the preceding elements; nothing changed. */
    REFUSED,
    /** It can be stored once a purge has ended; nothing changed. */
    DEFERRED
  }
}
