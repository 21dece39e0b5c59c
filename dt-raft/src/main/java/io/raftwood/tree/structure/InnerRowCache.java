package io.raftwood.tree.structure;

import io.raftwood.memory.MemoryPlan;
import io.raftwood.storage.CacheCounter;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A cache of inner nodes, which saves reads on the descent to a leaf. A tree's number and {@link
 * TreeHandle#structure} together name one and the same set of inner nodes on every replica and for
 * ever, so what is kept under them cannot be out of date. Thread-safe; bounded.
 */
public final class InnerRowCache {
  private static final long BYTES_MAX = MemoryPlan.TREE_CACHE.bytes();
  private static final long BYTES_PER_TREE_MAX = BYTES_MAX / 64;

  /** The objects around a cached tree or row. */
  private static final int ENTRY_BYTES = 200;

  private static final Pool OF_NODE = new Pool();

  private final Pool pool;

  /** Groups number their trees independently. */
  private record Key(InnerRowCache owner, long tree) {}

  /** The cached nodes of one tree at one structure version. */
  private record OfTree(long structure, Map<Long, InnerRow> rows, AtomicLong bytes) {}

  /** Starts over once it has admitted its size, which also drops the trees of closed replicas. */
  private static final class Pool {
    private final Map<Key, OfTree> trees = new ConcurrentHashMap<>();
    private final AtomicLong admitted = new AtomicLong();

    void charge(int bytes) {
      if (admitted.addAndGet(ENTRY_BYTES + bytes) > BYTES_MAX) {
        admitted.set(0);
        trees.clear();
      }
    }
  }

  /** A cache with memory of its own. */
  public InnerRowCache() {
    this(new Pool());
  }

  private InnerRowCache(Pool pool) {
    this.pool = pool;
  }

  /** A replica's cache. All of these share one budget, with any number of groups. */
  public static InnerRowCache ofReplica() {
    return new InnerRowCache(OF_NODE);
  }

  /** The inner node of that number, if it is known in the tree at {@code place}. */
  Optional<InnerRow> find(TreeHandle place, long node) {
    InnerRow row = of(place).rows.get(node);
    CacheCounter.TREE.count(row != null);
    return Optional.ofNullable(row);
  }

  /** Keeps an inner node that had to be read, at the same position as {@code place}. */
  void note(TreeHandle place, long node, InnerRow row) {
    OfTree tree = of(place);
    int length = row.encode().length();
    if (tree.bytes.get() + length <= BYTES_PER_TREE_MAX
        && tree.rows.putIfAbsent(node, row) == null) {
      tree.bytes.addAndGet(length);
      pool.charge(length);
    }
  }

  /**
   * The cached nodes of the tree at {@code place}; an unshared empty set for an outdated handle.
   */
  private OfTree of(TreeHandle place) {
    Key key = new Key(this, place.tree());
    OfTree known = pool.trees.get(key);
    if (known != null && known.structure == place.structure()) {
      return known;
    }
    OfTree fresh = new OfTree(place.structure(), new ConcurrentHashMap<>(), new AtomicLong());
    if (known == null || known.structure < place.structure()) {
      pool.charge(0);
      pool.trees.put(key, fresh);
    }
    return fresh;
  }
}
