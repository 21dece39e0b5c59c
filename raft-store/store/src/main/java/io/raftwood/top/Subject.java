package io.raftwood.top;

import io.raftwood.bytes.Bytes;

/**
 * What requests or sizes are counted by.
 *
 * @param database {@link #NO_DATABASE} unless it is a database or lies in one
 * @param name cut off after {@value #NAME_BYTES_MAX} bytes
 */
public record Subject(Kind kind, int database, Bytes name) {
  public static final int NO_DATABASE = -1;
  public static final int NAME_BYTES_MAX = 200;

  /** The order is part of a message. */
  public enum Kind {
    NODE,
    API,
    DATABASE,
    USER,
    KEY,
    TABLE,
    TREE,
    CACHE;

    /** The kind among which this one is ranked: all that is stored competes with keys. */
    Kind ranking() {
      return compareTo(KEY) > 0 ? KEY : this;
    }
  }

  public Subject {
    if (name.length() > NAME_BYTES_MAX) {
      name = name.slice(0, NAME_BYTES_MAX);
    }
  }

  /** A node, an API or a user. */
  static Subject named(Kind kind, String name) {
    return new Subject(kind, NO_DATABASE, Bytes.utf8(name));
  }

  public boolean mayBeCut() {
    return name.length() == NAME_BYTES_MAX;
  }
}
