package io.raftwood.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Sha256;
import io.raftwood.slot.Slot;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The position of a {@code SCAN} cursor. A cursor is one number and cannot hold a name, so names
 * are ordered by slot, and within a slot by a hash. The hash is used only if a slot has too many
 * names for one reply.
 *
 * @param slot 0..1024; the last one is after all names
 * @param hash 32 bits, unsigned; 0 = the beginning of the slot
 */
public record ScanPosition(int slot, long hash) implements Comparable<ScanPosition> {
  public static final ScanPosition END = at(Slot.COUNT);

  /** Marks a cursor that lies within a slot. JavaScript's numbers still hold it. */
  private static final long WITHIN = 1L << 52;

  public static ScanPosition at(int slot) {
    return new ScanPosition(slot, 0);
  }

  /**
   * The position of {@code name}. The hash is cryptographic, so clients cannot force collisions.
   */
  public static ScanPosition of(Bytes name) {
    byte[] digest = Sha256.newDigest().digest(name.unsafeArray());
    return new ScanPosition(
        Slot.of(name), Integer.toUnsignedLong(ByteBuffer.wrap(digest).getInt()));
  }

  /** The inverse of {@link #cursor}; empty for any other number. */
  public static Optional<ScanPosition> ofCursor(long cursor) {
    if (cursor >= 0 && cursor < Slot.COUNT) {
      return Optional.of(at((int) cursor));
    }
    long bits = cursor ^ WITHIN;
    return bits >>> Integer.SIZE < Slot.COUNT
        ? Optional.of(
            new ScanPosition((int) (bits >>> Integer.SIZE), Integer.toUnsignedLong((int) bits)))
        : Optional.empty();
  }

  /** The number that the client keeps; 0 at the beginning and at the end. */
  public long cursor() {
    return hash == 0 ? slot % Slot.COUNT : WITHIN | (long) slot << Integer.SIZE | hash;
  }

  /** Whether {@code name}, whose slot is {@code itsSlot}, stands before this. */
  public boolean isBehind(Bytes name, int itsSlot) {
    return itsSlot < slot || itsSlot == slot && hash > 0 && of(name).hash < hash;
  }

  /** The first slot that has no name before this. */
  public int slotBehind() {
    return hash == 0 ? slot : slot + 1;
  }

  @Override
  public int compareTo(ScanPosition other) {
    return slot == other.slot ? Long.compare(hash, other.hash) : Integer.compare(slot, other.slot);
  }
}
