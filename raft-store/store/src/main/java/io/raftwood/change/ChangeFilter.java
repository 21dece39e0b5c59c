package io.raftwood.change;

import io.raftwood.bytes.Bytes;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * A watcher's filter on changes. A change of a whole tree or cached hash matches every filter on
 * anything in it, whatever the names.
 *
 * @param kinds at least one
 * @param table only of this hash, set, sorted set or tree
 * @param name names that are this, or begin with it
 * @param exact whether the name must be equal
 */
public record ChangeFilter(
    Set<ChangeKind> kinds, Optional<Bytes> table, Bytes name, boolean exact) {
  /** All changes of records. */
  public static final ChangeFilter ALL = of(EnumSet.range(ChangeKind.KEY, ChangeKind.CACHE));

  /** All {@link Event}s. */
  public static final ChangeFilter EVENTS = of(EnumSet.of(ChangeKind.OBJECT, ChangeKind.MESSAGE));

  public ChangeFilter {
    if (kinds.isEmpty()) {
      throw new IllegalArgumentException("no kind of change");
    }
    kinds = Set.copyOf(kinds);
  }

  public static ChangeFilter of(Set<ChangeKind> kinds) {
    return prefix(kinds, Optional.empty(), Bytes.EMPTY);
  }

  /** What begins with {@code prefix}. */
  public static ChangeFilter prefix(Set<ChangeKind> kinds, Optional<Bytes> table, Bytes prefix) {
    return new ChangeFilter(kinds, table, prefix, false);
  }

  /** What is called {@code name}. */
  public static ChangeFilter exact(Set<ChangeKind> kinds, Optional<Bytes> table, Bytes name) {
    return new ChangeFilter(kinds, table, name, true);
  }

  boolean takesOnlyMessages() {
    return kinds.size() == 1 && kinds.contains(ChangeKind.MESSAGE);
  }

  /** Whether a change of this record is wanted; {@code changed} is empty for a whole table. */
  public boolean takes(ChangeKind kind, Bytes changedTable, Bytes changed) {
    return kinds.contains(kind)
        && (table.isEmpty() || table.get().equals(changedTable))
        && (changed.isEmpty() || (exact ? changed.equals(name) : changed.startsWith(name)));
  }
}
