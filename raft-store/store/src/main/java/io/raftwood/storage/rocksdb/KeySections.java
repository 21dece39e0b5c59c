package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import java.util.Optional;

/**
 * The prefixes by which rows belong together, so that a write disturbs only the scans that it
 * concerns. Pure functions.
 */
final class KeySections {
  private static final int DATABASE_BYTES = 2;

  /** Where a row of hustdb's sorted sets has its kind, behind the key space and the slot. */
  private static final int KIND_AT = 1 + Short.BYTES;

  private KeySections() {}

  /**
   * The prefix that says what kind of row this is. The leader polls for dropped objects, which
   * share a key space with the heads, so there the second byte counts too. A greater key never has
   * a smaller section.
   */
  static Bytes section(Bytes key) {
    int at = keyspaceAt(key);
    return key.slice(0, Math.min(key.length(), at + (isTag(key, at, Keyspace.OBJECT) ? 2 : 1)));
  }

  /**
   * The prefix of all elements of the object that has this row; empty for other rows. Of a sorted
   * set of hustdb, the members by score are like one object, and so is each level of counts.
   */
  static Optional<Bytes> object(Bytes key) {
    int at = keyspaceAt(key);
    int end = Integer.MAX_VALUE;
    if (isTag(key, at, Keyspace.ELEMENT)) {
      end = at + 1 + Long.BYTES;
    } else if (isOfSortedSet(key, Keyspace.SORTED_SET_SCORES)) {
      end = behindTable(key);
    } else if (isOfCounts(key)) {
      end = behindTable(key) + 1;
    }
    return end <= key.length() ? Optional.of(key.slice(0, end)) : Optional.empty();
  }

  /** Whether this row counts members of a sorted set of hustdb. */
  static boolean isOfCounts(Bytes key) {
    return isOfSortedSet(key, Keyspace.SORTED_SET_COUNTS);
  }

  private static boolean isOfSortedSet(Bytes key, int kind) {
    int at = keyspaceAt(key);
    return isTag(key, at, Keyspace.SORTED_SET)
        && at + KIND_AT < key.length()
        && key.at(at + KIND_AT) == kind;
  }

  /** The offset behind the zero that ends the table's name; beyond the key if that has none. */
  private static int behindTable(Bytes key) {
    int at = keyspaceAt(key) + KIND_AT + 1;
    while (at < key.length() && key.at(at) != 0) {
      at++;
    }
    return at + 1;
  }

  /** That prefix, if every key in {@code range} has it. */
  static Optional<Bytes> object(KeyRange range) {
    return object(range.from()).filter(prefix -> KeyRange.prefix(prefix).encloses(range));
  }

  /** The prefix of a database's marks of keys with receipts; empty for other rows. */
  static Optional<Bytes> marks(Bytes key) {
    int at = keyspaceAt(key);
    return isTag(key, at, Keyspace.RECEIPT)
            && at + 1 < key.length()
            && key.at(at + 1) == Keyspace.RECEIPT_MARKS
        ? Optional.of(key.slice(0, at + 2))
        : Optional.empty();
  }

  /** The prefix of the rows that share a {@link Window} with this one, if they can have one. */
  static Optional<Bytes> windowed(Bytes key) {
    Optional<Bytes> object = object(key);
    return object.isPresent() ? object : marks(key);
  }

  static boolean isOfScripts(Bytes key) {
    return isTag(key, 0, Keyspace.SCRIPT);
  }

  private static int keyspaceAt(Bytes key) {
    return isTag(key, 0, Keyspace.DATABASE) ? DATABASE_BYTES : 0;
  }

  private static boolean isTag(Bytes key, int at, Keyspace space) {
    return at < key.length() && key.at(at) == space.tag();
  }
}
