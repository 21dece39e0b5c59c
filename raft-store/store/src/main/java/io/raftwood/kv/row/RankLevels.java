package io.raftwood.kv.row;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.StorageSnapshot;
import io.raftwood.storage.StorageView;
import java.util.Optional;

/**
 * Counts over ordered rows, level above level, as in a counted B+tree whose nodes are ranges: a
 * node of level 1 covers rows, one of a higher level covers nodes of the level below, from its
 * separator up to the next one's. The first separator of every level is empty, and a separator of a
 * level is one of the level below too. The top level has one node. No rows, no nodes.
 *
 * <p>A node with more than {@link #CHILDREN_MAX} children is split; one without rows is merged with
 * a sibling; sparse ones stay as they are, so a set that has shrunk keeps at most the levels of its
 * largest time. Pure functions over the tablet.
 */
final class RankLevels {
  /** Small, since a page walks about this many nodes at each level. */
  static final int CHILDREN_MAX = 64;

  private static final int FORMAT = 1;
  private static final int NODE_BYTES = 1 + 4 + 8;

  private final Bytes rows;
  private final Bytes nodes;

  /** Counts the rows whose keys begin with {@code rows}, in nodes at keys behind {@code nodes}. */
  RankLevels(Bytes rows, Bytes nodes) {
    this.rows = rows;
    this.nodes = nodes;
  }

  /**
   * What a node covers.
   *
   * @param from its separator
   * @param to the next separator of its level, if there is one
   * @param children rows or nodes directly below
   * @param before the rows below {@code from}
   */
  record Span(Bytes from, Optional<Bytes> to, int children, long before) {}

  /** The highest level, which is 0 for no rows, and the row of its only node. */
  private record Top(int level, Bytes row) {}

  /** What a descent looks for. */
  @FunctionalInterface
  private interface Goal {
    /** Whether it lies at or behind {@code separator}, which has so many rows {@code before} it. */
    boolean isFrom(Bytes separator, long before);
  }

  /**
   * A node.
   *
   * @param separator the lowest place that it covers
   * @param children rows or nodes directly below
   * @param members rows below
   */
  private record Node(Bytes separator, int children, long members) {
    Node plus(int moreChildren, long moreMembers) {
      return new Node(separator, children + moreChildren, members + moreMembers);
    }
  }

  /** A row has been added at {@code place}. */
  void inserted(StorageBatch batch, Bytes place) {
    int top = top(batch).level;
    int moreChildren = 1;
    Node node = new Node(Bytes.EMPTY, 0, 0);
    for (int level = 1; level <= top; level++) {
      node = parent(batch, level, top, level == 1 ? place : node.separator).plus(moreChildren, 1);
      boolean splits = node.children > CHILDREN_MAX;
      if (splits) {
        split(batch, level, node);
      } else {
        put(batch, level, node);
      }
      moreChildren = splits ? 1 : 0;
    }
    if (top == 0) {
      put(batch, 1, node.plus(1, 1));
    } else if (moreChildren == 1) {
      put(batch, top + 1, new Node(Bytes.EMPTY, 2, node.members));
    }
  }

  /** The row at {@code place} has been removed. */
  void removed(StorageBatch batch, Bytes place) {
    int top = top(batch).level;
    boolean emptied = false;
    Bytes child = place;
    for (int level = 1; level <= top; level++) {
      Node node = parent(batch, level, top, child).plus(level == 1 ? -1 : 0, -1);
      child = node.separator;
      put(batch, level, node);
      emptied |= node.members == 0;
    }
    if (emptied) {
      // From above: what a node is merged into decides who the siblings of its child are.
      for (int level = top - 1; level >= 1; level--) {
        mergeIfEmpty(batch, level, place);
      }
      lowerTop(batch, top);
    }
  }

  /** The number of rows below {@code place}. */
  long rank(StorageView view, Bytes place) {
    Span span = descend(view, (separator, before) -> separator.compareTo(place) <= 0);
    Bytes key = rows.concat(place);
    long rank = span.before;
    try (StorageCursor cursor = childrenOf(view, rows, span)) {
      while (cursor.next() && cursor.key().compareTo(key) < 0) {
        rank++;
      }
      finish(view, cursor);
    }
    return rank;
  }

  /** The node of level 1 with the row of {@code rank}; the last one if there are fewer rows. */
  Span find(StorageView view, long rank) {
    return descend(view, (separator, before) -> before <= rank);
  }

  private Span descend(StorageView view, Goal goal) {
    Top top = top(view);
    int children = top.level == 0 ? 0 : read(top.level, Bytes.EMPTY, top.row).children;
    Span span = new Span(Bytes.EMPTY, Optional.empty(), children, 0);
    for (int level = top.level - 1; level >= 1; level--) {
      span = childWith(view, level, span, goal);
    }
    return span;
  }

  private Span childWith(StorageView view, int level, Span parent, Goal goal) {
    Node found = new Node(parent.from, 0, 0);
    long before = parent.before;
    Optional<Bytes> next = Optional.empty();
    try (StorageCursor cursor = childrenOf(view, level(level), parent)) {
      while (next.isEmpty() && cursor.next()) {
        Node node = read(level, cursor);
        if (goal.isFrom(node.separator, before + found.members)) {
          before += found.members;
          found = node;
        } else {
          next = Optional.of(node.separator);
        }
      }
      finish(view, cursor);
    }
    return new Span(found.separator, next.or(parent::to), found.children, before);
  }

  /**
   * Walks to the end of a node's children, so that one cached range serves every descent through
   * that node. A snapshot has no such cache.
   */
  private static void finish(StorageView view, StorageCursor children) {
    boolean more = !(view instanceof StorageSnapshot);
    while (more) {
      more = children.next();
    }
  }

  /** The children of a node, whose keys begin with {@code prefix}. */
  private static StorageCursor childrenOf(StorageView view, Bytes prefix, Span node) {
    Optional<Bytes> end = node.to.map(prefix::concat).or(prefix::behindPrefix);
    return view.first(
        new KeyRange(prefix.concat(node.from), end), false, Math.max(1, node.children));
  }

  /** Lookups are cached, and a backward scan is not. */
  private Top top(StorageView view) {
    Top top = new Top(0, Bytes.EMPTY);
    while (true) {
      Optional<Bytes> above = view.get(key(top.level + 1, Bytes.EMPTY));
      if (above.isEmpty()) {
        return top;
      }
      top = new Top(top.level + 1, above.get());
    }
  }

  /**
   * The node of {@code level} above {@code child}, a row's place or a node's separator. A first
   * child shares its parent's separator, so removals in ascending order seek only in level 1.
   */
  private Node parent(StorageView view, int level, int top, Bytes child) {
    if (level == top) {
      return node(view, level, Bytes.EMPTY);
    }
    Optional<Bytes> row = level == 1 ? Optional.empty() : view.get(key(level, child));
    return row.isPresent() ? read(level, child, row.get()) : node(view, level, child);
  }

  /** The node of {@code level} that covers {@code place}. */
  private Node node(StorageView view, int level, Bytes place) {
    return place.isEmpty()
        ? read(level, place, view.get(key(level, place)).orElseThrow(() -> noNode(level)))
        : last(view, level, KeyRange.of(level(level), key(level, place).concat(Bytes.of(0))));
  }

  private Node last(StorageView view, int level, KeyRange range) {
    try (StorageCursor cursor = view.scanBackward(range)) {
      if (cursor.next()) {
        return read(level, cursor);
      }
    }
    throw noNode(level);
  }

  private StorageException noNode(int level) {
    return new StorageException("a sorted set has no node at level " + level + ": " + nodes);
  }

  /** Cuts a node in half; its parent is not told. */
  private void split(StorageBatch batch, int level, Node node) {
    int half = node.children / 2;
    long members = 0;
    try (StorageCursor children = batch.scan(children(level, node.separator))) {
      for (int left = half; left > 0 && children.next(); left--) {
        members += level == 1 ? 1 : read(level - 1, children).members;
      }
      children.next();
      Bytes separator = children.key().slice(level == 1 ? rows.length() : nodes.length() + 1);
      put(batch, level, new Node(node.separator, half, members));
      put(batch, level, new Node(separator, node.children - half, node.members - members));
    }
  }

  private void mergeIfEmpty(StorageBatch batch, int level, Bytes place) {
    Node node = node(batch, level, place);
    Node parent = node(batch, level + 1, place);
    if (node.members > 0 || parent.children == 1) {
      return; // an only child of the top: the top goes
    }
    if (node.separator.equals(parent.separator)) {
      Node right = next(batch, level, node.separator);
      batch.delete(key(level, right.separator));
      put(batch, level, node.plus(right.children, right.members));
    } else {
      KeyRange before = KeyRange.of(level(level), key(level, node.separator));
      Node left = last(batch, level, before);
      batch.delete(key(level, node.separator));
      put(batch, level, left.plus(node.children, 0));
    }
    put(batch, level + 1, parent.plus(-1, 0));
  }

  private Node next(StorageView view, int level, Bytes separator) {
    Bytes from = key(level, separator).concat(Bytes.of(0));
    KeyRange behind = new KeyRange(from, KeyRange.prefix(level(level)).to());
    try (StorageCursor cursor = view.scan(behind)) {
      if (cursor.next()) {
        return read(level, cursor);
      }
    }
    throw new StorageException("a sorted set has too few nodes at level " + level + ": " + nodes);
  }

  private void lowerTop(StorageBatch batch, int top) {
    int level = top;
    Node node = node(batch, level, Bytes.EMPTY);
    while (level > 1 && node.children == 1) {
      batch.delete(key(level, Bytes.EMPTY));
      level--;
      node = node(batch, level, Bytes.EMPTY);
    }
    if (node.members == 0) {
      batch.delete(key(level, Bytes.EMPTY));
    }
  }

  private void put(StorageBatch batch, int level, Node node) {
    ByteWriter row = new ByteWriter(NODE_BYTES).u8(FORMAT).u32(node.children).u64(node.members);
    batch.put(key(level, node.separator), row.toBytes());
  }

  private Node read(int level, StorageCursor cursor) {
    return read(level, cursor.key().slice(nodes.length() + 1), cursor.value());
  }

  private static Node read(int level, Bytes separator, Bytes row) {
    if (row.length() != NODE_BYTES || row.at(0) != FORMAT) {
      throw new StorageException("not a node of level " + level + ", format 1: " + row);
    }
    ByteReader reader = new ByteReader(row);
    reader.u8();
    return new Node(separator, reader.u32(), reader.u64());
  }

  /** What a node of {@code level} covers, and all behind it. */
  private KeyRange children(int level, Bytes separator) {
    return level == 1
        ? new KeyRange(rows.concat(separator), KeyRange.prefix(rows).to())
        : new KeyRange(key(level - 1, separator), KeyRange.prefix(level(level - 1)).to());
  }

  private Bytes level(int level) {
    return nodes.concat(Bytes.of(level));
  }

  private Bytes key(int level, Bytes separator) {
    return new ByteWriter(nodes.length() + 1 + separator.length())
        .raw(nodes)
        .u8(level)
        .raw(separator)
        .toBytes();
  }
}
