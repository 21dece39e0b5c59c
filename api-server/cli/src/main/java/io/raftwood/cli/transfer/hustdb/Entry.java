package io.raftwood.cli.transfer.hustdb;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.RecordKind;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/** What one side knows of a record, as it is kept in a file. */
sealed interface Entry {
  RecordId id();

  /**
   * A record as a node of hustdb has exported it.
   *
   * @param value as in a {@link RecordItem}, unless it is {@code deflated}
   */
  record Copy(RecordId id, int node, long version, boolean deflated, Bytes value)
      implements Entry {}

  /** What a {@link Stamp} says. Ordinals are part of the ledger's format. */
  enum Role {
    /** Both sides have this, and the import has brought it. */
    COPIED,
    /** Both sides have this, and the way back has brought it. The version is only Raftwood's. */
    RETURNED,
    /** The import is about to write or delete this, so Raftwood may have it, or nothing. */
    PENDING,
    /** Neither side has the record any more. */
    GONE,
    /** The way back is about to write this, so what hustdb has is unknown. */
    RETURNING,
    /** Raftwood has this now. */
    FOUND
  }

  /**
   * A state of a record in Raftwood.
   *
   * @param ttlMillis the rule from which the expiry came; 0 without one
   * @param spellings the set of those by which hustdb's clients reach the record
   * @param value empty unless it is needed
   */
  record Stamp(
      RecordId id,
      Role role,
      long version,
      long digest,
      long expiryMillis,
      long ttlMillis,
      int spellings,
      Bytes value)
      implements Entry {
    static Stamp of(RecordItem item, Role role, long ttlMillis, int spellings, Bytes value) {
      return new Stamp(
          item.id(),
          role,
          item.version(),
          digestOf(item.value()),
          item.expiryMillis(),
          ttlMillis,
          spellings,
          value);
    }

    /** Two CRCs notice any accidental change, at a fraction of the cost of a cryptographic hash. */
    static long digestOf(Bytes value) {
      Checksum high = new CRC32C();
      Checksum low = new CRC32();
      high.update(value.unsafeArray());
      low.update(value.unsafeArray());
      return high.getValue() << Integer.SIZE | low.getValue();
    }

    Stamp as(Role other) {
      return new Stamp(id, other, version, digest, expiryMillis, ttlMillis, spellings, Bytes.EMPTY);
    }

    Stamp spelled(int by) {
      return new Stamp(id, role, version, digest, expiryMillis, ttlMillis, by, value);
    }

    boolean isSameRecord(Stamp other) {
      return version == other.version
          && digest == other.digest
          && expiryMillis == other.expiryMillis;
    }
  }

  default Bytes encode() {
    ByteWriter out =
        new ByteWriter(128).u8(id().kind().number()).sized(id().table()).sized(id().name());
    return switch (this) {
      case Copy copy ->
          out.u8(0)
              .varint(copy.node)
              .varint(copy.version)
              .u8(copy.deflated ? 1 : 0)
              .raw(copy.value)
              .toBytes();
      case Stamp stamp ->
          out.u8(1 + stamp.role.ordinal())
              .varint(stamp.version)
              .u64(stamp.digest)
              .varint(stamp.expiryMillis)
              .varint(stamp.ttlMillis)
              .u8(stamp.spellings)
              .raw(stamp.value)
              .toBytes();
    };
  }

  static Entry decode(Bytes bytes) {
    ByteReader in = new ByteReader(bytes);
    RecordKind[] kinds = RecordKind.values();
    RecordId id = new RecordId(kinds[in.count(kinds.length - 1)], in.sized(), in.sized());
    Role[] roles = Role.values();
    int tag = in.count(roles.length);
    return tag == 0
        ? new Copy(id, (int) in.varint(), in.varint(), in.u8() == 1, in.rest())
        : new Stamp(
            id,
            roles[tag - 1],
            in.varint(),
            in.u64(),
            in.varint(),
            in.varint(),
            in.u8(),
            in.rest());
  }
}
