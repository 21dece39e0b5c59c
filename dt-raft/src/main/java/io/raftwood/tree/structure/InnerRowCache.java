package io.raftwood.tree.structure;

import io.raftwood.memory.MemoryPlan;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A cache of inner nodes, which saves reads on the descent to a leaf. A tree's number and {@link
 * TreeHandle#structure} together name one and the same set of inner nodes on every replica and for
 * ever, so what is kept under them cannot be out of date. Thread-safe; bounded.
 */
public final class InnerRowCache {
  private static final int TREES_MAX = 64;
  private static final long BYTES_PER_TREE_MAX = MemoryPlan.TREE_CACHE.bytes() / TREES_MAX;

  private final ConcurrentHashMap<Long, OfTree> trees = new ConcurrentHashMap<>();

  /** The cached nodes of one tree at one structure version. */
  private static final class OfTree {
    private final long structure;
    private final ConcurrentHashMap<Long, InnerRow> rows = new ConcurrentHashMap<>();
    private final AtomicLong bytes = new AtomicLong();

    private OfTree(long structure) {
      this.structure = structure;
    }

    Optional<InnerRow> find(long node) {
      return Optional.ofNullable(rows.get(node));
    }

    void keep(long node, InnerRow row) {
      int length = row.encode().length();
      if (bytes.get() + length <= BYTES_PER_TREE_MAX && rows.putIfAbsent(node, row) == null) {
        bytes.addAndGet(length);
      }
    }
  }

  /** The inner node of that number, if it is known in the tree at {@code place}. */
  Optional<InnerRow> find(TreeHandle place, long node) {
    return of(place).find(node);
  }

  /** Keeps an inner node that had to be read, at the same position as {@code place}. */
  void note(TreeHandle place, long node, InnerRow row) {
    of(place).keep(node, row);
  }

  /**
   * The cached nodes of the tree at {@code place}; an unshared empty set for an outdated handle.
   */
  private OfTree of(TreeHandle place) {
    OfTree known = trees.get(place.tree());
    if (known != null && known.structure == place.structure()) {
      return known;
    }
    OfTree fresh = new OfTree(place.structure());
    if (known == null || known.structure < place.structure()) {
      if (trees.size() >= TREES_MAX) {
        trees.clear();
      }
      trees.put(place.tree(), fresh);
    }
    return fresh;
  }
}
