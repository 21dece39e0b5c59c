package io.raftwood.change;

import io.raftwood.bytes.Bytes;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * A watcher's filter on changes. A change of a whole tree or cached hash matches every filter on
 * anything in it, whatever the names, and a flush marker every filter on its kind.
 *
 * @param kinds at least one
 * @param table only of this hash, set, sorted set or tree
 * @param name names that are this, or begin with it
 * @param exact whether the name must be equal
 * @param database as {@link ChangeTarget#database}
 */
public record ChangeFilter(
    Set<ChangeKind> kinds, Optional<Bytes> table, Bytes name, boolean exact, int database) {
  /**
   * All changes of records, for a node's copy of a ring. No client can ask for this filter, the
   * only one that spans databases.
   */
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
    return new ChangeFilter(kinds, table, prefix, false, 0);
  }

  /** What is called {@code name}. */
  public static ChangeFilter exact(Set<ChangeKind> kinds, Optional<Bytes> table, Bytes name) {
    return new ChangeFilter(kinds, table, name, true, 0);
  }

  /** This filter for the records of the database {@code number}. */
  public ChangeFilter in(int number) {
    return new ChangeFilter(kinds, table, name, exact, number);
  }

  boolean takesOnlyMessages() {
    return kinds.size() == 1 && kinds.contains(ChangeKind.MESSAGE);
  }

  /** Whether a change of {@code what} is wanted. */
  public boolean takes(ChangeTarget what) {
    Bytes changed = what.name();
    boolean ofAllTables = what.table().isEmpty() && changed.isEmpty();
    return kinds.contains(what.kind())
        && (what.database() == database || equals(ALL))
        && (table.isEmpty() || ofAllTables || table.get().equals(what.table()))
        && (changed.isEmpty() || (exact ? changed.equals(name) : changed.startsWith(name)));
  }
}
