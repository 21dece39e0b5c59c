package io.raftwood.tree.model;

import io.raftwood.bytes.Bytes;

/**
 * A read of a tree. Immutable; bounds as in {@link TreeLimits}. Each sees one consistent state. A
 * query that names a tree may return {@link TreeResult.NoSuchTree}, one that names a node {@link
 * TreeResult.NoSuchNode}.
 */
public sealed interface TreeQuery {
  <R> R dispatch(Handler<R> handler);

  /**
   * The slot of its tree in {@code database}.
   *
   * @throws IllegalArgumentException when it has none: it is sent to a group
   */
  default int slot(int database) {
    throw new IllegalArgumentException("not routed: " + this);
  }

  /** A key's value: {@link TreeResult.Found} or {@link TreeResult.Absent}. */
  record Get(TreeId tree, Bytes key) implements TreeQuery {
    @Override
    public int slot(int database) {
      return tree.slot(database);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.get(this);
    }
  }

  /**
   * The keys next to a point: {@link TreeResult.Neighbours}.
   *
   * @param key 0..{@link TreeLimits#KEY_BYTES_MAX} bytes; empty = before every key
   */
  record Seek(TreeId tree, Bytes key) implements TreeQuery {
    @Override
    public int slot(int database) {
      return tree.slot(database);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.seek(this);
    }
  }

  /**
   * Entries in key order, upwards or downwards: {@link TreeResult.Page}.
   *
   * @param from where to start, exclusive; empty = from the end that the walk starts at
   * @param to where to end, inclusive; empty = to the other end
   * @param limit 1..{@link TreeLimits#PAGE_ENTRIES_MAX}
   * @param reverse whether to walk downwards
   */
  record Range(TreeId tree, Bytes from, Bytes to, int limit, boolean reverse) implements TreeQuery {
    @Override
    public int slot(int database) {
      return tree.slot(database);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.range(this);
    }
  }

  /** A tree's statistics: {@link TreeResult.Info}. */
  record GetInfo(TreeId tree) implements TreeQuery {
    @Override
    public int slot(int database) {
      return tree.slot(database);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.getInfo(this);
    }
  }

  /**
   * The trees of one group in byte order of their names: {@link TreeResult.Trees}.
   *
   * @param from exclusive; 0..{@link TreeLimits#TREE_ID_BYTES_MAX} bytes, empty = from the first
   * @param limit 1..{@link TreeLimits#PAGE_ENTRIES_MAX}
   */
  record ListTrees(Bytes from, int limit) implements TreeQuery {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.listTrees(this);
    }
  }

  /** A tree's root: {@link TreeResult.Root}. */
  record GetRoot(TreeId tree) implements TreeQuery {
    @Override
    public int slot(int database) {
      return tree.slot(database);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.getRoot(this);
    }
  }

  /** A node's children: {@link TreeResult.DownNodes}. */
  record GetDownNodes(NodeId node) implements TreeQuery {
    @Override
    public int slot(int database) {
      return node.slot();
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.getDownNodes(this);
    }
  }

  /** A node's parent: {@link TreeResult.UpNode}. */
  record GetUpNode(NodeId node) implements TreeQuery {
    @Override
    public int slot(int database) {
      return node.slot();
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.getUpNode(this);
    }
  }

  /** A node's property, a client's or a system's: {@link TreeResult.Property}. */
  record GetMetaProp(NodeId node, Bytes name) implements TreeQuery {
    @Override
    public int slot(int database) {
      return node.slot();
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.getMetaProp(this);
    }
  }

  /**
   * Counts the first entries of a range: {@link TreeResult.Counted}.
   *
   * @param limit 1..{@link TreeLimits#COUNT_ENTRIES_MAX}
   */
  record Count(TreeId tree, TreeBounds bounds, int limit) implements TreeQuery {
    @Override
    public int slot(int database) {
      return tree.slot(database);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.count(this);
    }
  }

  /** A node's range, children and properties: {@link TreeResult.Node}. */
  record GetNode(NodeId node) implements TreeQuery {
    @Override
    public int slot(int database) {
      return node.slot();
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.getNode(this);
    }
  }

  /** One method for each query. */
  interface Handler<R> {
    R get(Get query);

    R seek(Seek query);

    R range(Range query);

    R getInfo(GetInfo query);

    R listTrees(ListTrees query);

    R getRoot(GetRoot query);

    R getDownNodes(GetDownNodes query);

    R getUpNode(GetUpNode query);

    R getMetaProp(GetMetaProp query);

    R count(Count query);

    R getNode(GetNode query);
  }
}
