package io.raftwood.kv.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.KvLimits;

/**
 * An item of a backup, export or import with its database; specified in {@code
 * docs/internals/formats}. Items of database 0 have no header.
 *
 * @param item a {@link io.raftwood.kv.RecordItem} or an {@link ElementItem}
 */
public record DatabaseItem(int database, Bytes item) {

  private static final int FORMAT = 1;

  /** At the offset where a record's item has its kind. */
  private static final int KIND = 5;

  private static final int HEADER_BYTES = 3;

  /** The header of the items of {@code database}. */
  public static Bytes header(int database) {
    return database == 0 ? Bytes.EMPTY : Bytes.of(FORMAT, KIND, database);
  }

  public Bytes encode() {
    return database == 0 ? item : header(database).concat(item);
  }

  /**
   * Takes off the header, if there is one.
   *
   * @throws MalformedBytesException when no such database exists, or the item has two headers
   */
  public static DatabaseItem decode(Bytes bytes) {
    if (bytes.length() <= HEADER_BYTES + 1 || bytes.at(0) != FORMAT || bytes.at(1) != KIND) {
      return new DatabaseItem(0, bytes);
    }
    int database = bytes.at(2);
    Bytes item = bytes.slice(HEADER_BYTES);
    if (database == 0 || database >= KvLimits.DATABASES || item.at(1) == KIND) {
      throw new MalformedBytesException(
          "an item of kind " + item.at(1) + " in database " + database);
    }
    return new DatabaseItem(database, item);
  }
}
