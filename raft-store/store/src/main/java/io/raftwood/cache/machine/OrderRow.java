package io.raftwood.cache.machine;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.cache.CacheId;
import io.raftwood.storage.StorageException;

/**
 * The row that maps a position in the write order to its record.
 *
 * @param id the record
 * @param generation of the field's hash
 */
record OrderRow(int database, CacheId id, long generation) {
  private static final int FORMAT = 1;
  private static final int WITH_DATABASE = 2;
  private static final int OVERHEAD_BYTES = 14;

  Bytes encode() {
    int capacity = OVERHEAD_BYTES + id.table().length() + id.key().length();
    ByteWriter out = new ByteWriter(capacity);
    return (database == 0 ? out.u8(FORMAT) : out.u8(WITH_DATABASE).u8(database))
        .u64(generation)
        .sized(id.table())
        .raw(id.key())
        .toBytes();
  }

  static OrderRow decode(Bytes bytes) {
    try {
      ByteReader in = new ByteReader(bytes);
      int format = in.u8();
      if (format != FORMAT && format != WITH_DATABASE) {
        throw new StorageException("a cache order row of format " + format);
      }
      int database = format == FORMAT ? 0 : in.u8();
      long generation = in.u64();
      return new OrderRow(database, new CacheId(in.sized(), in.rest()), generation);
    } catch (MalformedBytesException e) {
      throw new StorageException("a cache order row cannot be decoded", e);
    }
  }
}
