package io.raftwood.bench.wire;

import java.util.Locale;

/** The operation of one request. */
public enum LoadOperation {
  /** Stores a record. */
  PUT,
  /** Reads a record. */
  GET,
  /** Reads a record on two replicas. */
  GET2,
  /** Reads the hundred records whose keys begin alike. */
  RANGE,
  /** Stores a field of one hash. */
  HSET,
  /** Adds a member to one sorted set. */
  ZADD,
  /** Stores an entry of the cache. */
  CACHE_PUT,
  /** Reads an entry of the cache. */
  CACHE_GET,
  /** Stores {@link #BATCH_COMMANDS} records in one request. */
  BATCH,
  /** Like {@link #BATCH}, but in the binary format. */
  BATCH_BINARY,
  /** Stores two records in one transaction, on a condition on the first. */
  TXN,
  /** Adds a key to the tree, anywhere between those that were loaded. */
  TREE_INSERT,
  /** Reads a key of the tree. */
  TREE_GET,
  /** Asks for the neighbours of a key of the tree. */
  TREE_SEEK;

  /** Commands of one {@link #BATCH}. */
  static final int BATCH_COMMANDS = 50;

  /** As on the command line: {@code tree-get}. */
  public String token() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** How many commands one request has. */
  int commands() {
    return this == BATCH || this == BATCH_BINARY ? BATCH_COMMANDS : 1;
  }

  /** Whether it works on the tree. */
  boolean ofTree() {
    return this == TREE_INSERT || this == TREE_GET || this == TREE_SEEK;
  }

  /** The write that stores the key that this operation reads; itself if it writes. */
  LoadOperation preloading() {
    switch (this) {
      case GET, GET2, RANGE:
        return PUT;
      case CACHE_GET:
        return CACHE_PUT;
      default:
        return this;
    }
  }
}
