package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.CacheCounter;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.StampedLock;

/**
 * One stripe of a {@link RowCache}: each has one of two places, and the last one to come keeps it.
 * They lie one behind the other in arrays that are filled again from the start once all are full,
 * so the oldest rows go first, and the collector never has to copy or follow any of them.
 *
 * <p>Thread-safe. Reads are optimistic and never wait: after a concurrent change they fall back to
 * the store.
 */
final class RowRing {
  /** Numbers that a row's place can have, from 0. */
  static final int PLACES = 1 << 14;

  private static final int PIECE_BITS = 15;
  private static final int PIECE_BYTES = 1 << PIECE_BITS;

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.nativeOrder());

  /** Release/acquire access: a thread that sees a row's offset also sees its piece. */
  private static final VarHandle START = MethodHandles.arrayElementVarHandle(int[].class);

  // A row's layout: its capacity, its place, its owner, the packed row.
  private static final int PLACE_AT = Integer.BYTES;
  private static final int OWNER_AT = PLACE_AT + Integer.BYTES;
  private static final int ROW_AT = OWNER_AT + Long.BYTES;

  /** Capacities are multiples of this, so that a remainder can still hold its own length. */
  private static final int CAPACITY_STEP = OWNER_AT;

  /** The bits of a place that hold an offset, which limits a ring to 1 MiB. */
  private static final int OFFSET_BITS = 20;

  private static final int OFFSET_MASK = (1 << OFFSET_BITS) - 1;

  private static final int NOWHERE = -1;

  /** Largest row that is kept, key and value: a few large ones must not drive out thousands. */
  static final int ROW_BYTES_MAX = PIECE_BYTES / 4;

  /** The places of every ring that has never had a row. Nothing writes to it. */
  private static final int[] NO_PLACES = new int[PLACES];

  private final StampedLock lock = new StampedLock();

  /** Where the row of each place begins, counted from 1, below its {@link #tag}; 0 without one. */
  private int[] places = NO_PLACES;

  private boolean hasOwnPlaces;

  /** Of equal length, each made when those before it are full. */
  private final byte[][] pieces;

  /** The piece that is being filled. */
  private int current = -1;

  /** How much of that piece has been filled. */
  private int filled = PIECE_BYTES;

  /** Keeps up to about {@code bytesMax} bytes. */
  RowRing(int bytesMax) {
    Objects.checkIndex(bytesMax - 1, 1 << OFFSET_BITS);
    pieces = new byte[bytesMax >> PIECE_BITS][];
  }

  /** The row under {@code key} of {@code owner}, from here or from {@code source}. */
  <E extends Exception> Optional<Bytes> get(
      int place, long owner, Bytes key, RowCache.Source<E> source) throws E {
    long untouched = lock.tryOptimisticRead();
    int at = untouched == 0 ? NOWHERE : findInBoth(place, owner, key);
    if (at != NOWHERE) {
      Optional<Bytes> kept = PackedRow.value(piece(at), offset(at) + ROW_AT, key);
      if (lock.validate(untouched)) {
        CacheCounter.ROW.count(true);
        return kept;
      }
    }
    CacheCounter.ROW.count(false);
    Optional<Bytes> found = source.read(key);
    long writing = untouched == 0 ? 0 : lock.tryConvertToWriteLock(untouched);
    if (writing != 0) {
      try {
        replace(place, owner, key, found);
      } finally {
        lock.unlockWrite(writing);
      }
    }
    return found;
  }

  /** The value under {@code key} of {@code owner}, if it is here. */
  Optional<Bytes> peek(int place, long owner, Bytes key) {
    long untouched = lock.tryOptimisticRead();
    int at = untouched == 0 ? NOWHERE : findInBoth(place, owner, key);
    Optional<Bytes> kept =
        at == NOWHERE ? Optional.empty() : PackedRow.value(piece(at), offset(at) + ROW_AT, key);
    return lock.validate(untouched) ? kept : Optional.empty();
  }

  /**
   * Reads a little of a row, to have it in the processor's cache.
   *
   * @param at what {@link #start} returned; the row may have gone since
   * @return something that depends on what was read
   */
  int touch(int at) {
    return at == NOWHERE ? NOWHERE : PackedRow.touch(piece(at), offset(at));
  }

  /** Puts a row into its place, whatever is there; one that is too large only empties it. */
  void put(int place, long owner, Bytes key, Optional<Bytes> value) {
    long writing = lock.writeLock();
    try {
      replace(place, owner, key, value);
    } finally {
      lock.unlockWrite(writing);
    }
  }

  /** What has been taken of the heap for rows. */
  long bytes() {
    long reading = lock.readLock();
    try {
      return Arrays.stream(pieces).filter(piece -> piece != null).count() * PIECE_BYTES;
    } finally {
      lock.unlockRead(reading);
    }
  }

  private void replace(int first, long owner, Bytes key, Optional<Bytes> value) {
    if (!hasOwnPlaces) {
      hasOwnPlaces = true;
      places = new int[PLACES];
    }
    int bytes = key.length() + (value.isPresent() ? value.get().length() : 0);
    int place = choose(first, owner, key);
    int at = start(place);
    places[place] = 0;
    if (bytes > ROW_BYTES_MAX) {
      return;
    }
    int needed = ROW_AT + PackedRow.bytes(key, value) + CAPACITY_STEP - 1 & -CAPACITY_STEP;
    if (at == NOWHERE || capacity(at) < needed) {
      at = makeSpace(place, needed);
    }
    write(at, owner, key, value);
    START.setRelease(places, place, tag(key) | at + 1);
  }

  /** The place where the row is; else a free one; else the first, evicting its row. */
  private int choose(int first, long owner, Bytes key) {
    int second = neighbour(first);
    if (find(first, owner, key) != NOWHERE) {
      return first;
    }
    boolean there = find(second, owner, key) != NOWHERE;
    return there || start(first) != NOWHERE && start(second) == NOWHERE ? second : first;
  }

  /** The other place that a row may have; in the processor's cache together with the first. */
  private static int neighbour(int place) {
    return place ^ 1;
  }

  /** Where the row in {@code place} begins, or {@link #NOWHERE}. */
  int start(int place) {
    return ((int) START.getAcquire(places, place) & OFFSET_MASK) - 1;
  }

  /** Bits of the hash, which reject most other rows without a cache miss for their keys. */
  private static int tag(Bytes key) {
    return key.hashCode() << Short.SIZE & ~OFFSET_MASK;
  }

  /** Where the row begins if it is the one in {@code place}; else {@link #NOWHERE}. */
  private int find(int place, long owner, Bytes key) {
    int entry = (int) START.getAcquire(places, place);
    int at = (entry & OFFSET_MASK) - 1;
    return (entry & ~OFFSET_MASK) == tag(key) && at != NOWHERE && matches(at, owner, key)
        ? at
        : NOWHERE;
  }

  private void write(int at, long owner, Bytes key, Optional<Bytes> value) {
    LONG.set(piece(at), offset(at) + OWNER_AT, owner);
    PackedRow.write(piece(at), offset(at) + ROW_AT, key, value);
  }

  private int findInBoth(int first, long owner, Bytes key) {
    int at = find(first, owner, key);
    return at != NOWHERE ? at : find(neighbour(first), owner, key);
  }

  private boolean matches(int at, long owner, Bytes key) {
    byte[] piece = piece(at);
    int row = offset(at);
    return (long) LONG.get(piece, row + OWNER_AT) == owner
        && PackedRow.isUnder(piece, row + ROW_AT, key);
  }

  /** Evicts the oldest rows until {@code needed} bytes are free; returns their offset. */
  private int makeSpace(int place, int needed) {
    if (PIECE_BYTES - filled < needed) {
      beginNextPiece();
    }
    int at = (current << PIECE_BITS) + filled;
    int free = 0;
    while (free < needed) {
      free += leave(at + free);
    }
    divide(at, place, needed);
    if (free > needed) {
      divide(at + needed, 0, free - needed);
    }
    filled += needed;
    return at;
  }

  private void beginNextPiece() {
    current = (current + 1) % pieces.length;
    filled = 0;
    if (pieces[current] == null) {
      pieces[current] = new byte[PIECE_BYTES];
      divide(current << PIECE_BITS, 0, PIECE_BYTES);
    }
  }

  /** Writes the header of a block of {@code capacity} bytes, for a row in that place or none. */
  private void divide(int at, int place, int capacity) {
    INT.set(piece(at), offset(at), capacity);
    INT.set(piece(at), offset(at) + PLACE_AT, place);
  }

  /** Evicts the row at {@code at}, if it is still current; returns the block's capacity. */
  private int leave(int at) {
    int place = (int) INT.get(piece(at), offset(at) + PLACE_AT);
    if (start(place) == at) {
      places[place] = 0;
    }
    return capacity(at);
  }

  private int capacity(int at) {
    return (int) INT.get(piece(at), offset(at));
  }

  private byte[] piece(int at) {
    return pieces[at >> PIECE_BITS];
  }

  private static int offset(int at) {
    return at & PIECE_BYTES - 1;
  }
}
