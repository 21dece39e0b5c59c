package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.ChangedRows;
import io.raftwood.storage.KeyRange;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * The write buffer of one tablet: a hash table of committed rows that RocksDB does not have yet.
 * Rows are updated in place.
 *
 * <p>One thread at a time writes. A concurrent {@link #get} may return garbage, which {@link
 * CommittedRows} detects.
 */
final class UnwrittenRows implements ChangedRows {
  /** Writing this many rows takes RocksDB milliseconds, for which the last commit waits. */
  static final int ROWS_MAX = 24_576;

  /**
   * Enough rows to gain from batching, and few enough that a typical batch is no humongous object.
   */
  static final int ROWS_WORTH_WRITING = 3072;

  /**
   * More rows are worth waiting for if at least one in so many changes is of a row that is here.
   */
  private static final int CHANGES_PER_REPETITION = 16;

  /** Largest row, so that little of a piece is wasted. */
  static final int ROW_BYTES_MAX = RowMemory.PIECE_BYTES / 16;

  /** Largest commit that is buffered, so that the memory budget is never exceeded by much. */
  static final int COMMIT_BYTES_MAX = 1 << 20;

  private static final int PIECES_MAX =
      RowMemory.PIECES_MAX + 2 * COMMIT_BYTES_MAX / RowMemory.PIECE_BYTES;

  private static final int PLACES_FIRST = 1 << 8;

  /** The bits beside a key's abbreviation, which suffice for its row's offset. */
  private static final int AT_BITS = Long.SIZE - KeyPrefixes.BITS;

  private static final int OBJECT_BITS = 1 << 14;

  private static final int NOWHERE = -1;

  /** Release/acquire access: a thread that sees a row in its place also sees its piece. */
  private static final VarHandle PLACE = MethodHandles.arrayElementVarHandle(long[].class);

  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.nativeOrder());

  /** The offset of the packed row, after its capacity. */
  private static final int ROW_AT = Integer.BYTES;

  /** Replaces the capacity at the old location of a row that has grown. */
  private static final int MOVED = 0;

  private final RowMemory memory;

  /**
   * Hashes of rows, each above where the row begins, counted from 1; 0 where there is none.
   * Volatile, so that what {@link #PLACE} says holds after a move to a larger one, too.
   */
  private volatile long[] places = new long[PLACES_FIRST];

  private final byte[][] pieces = new byte[PIECES_MAX][];
  private int piecesTaken;

  /** How much of the last piece has been filled. */
  private int filled = RowMemory.PIECE_BYTES;

  /** The {@link KeySections#section} of each key. */
  private final NavigableSet<Bytes> sections = new TreeSet<>();

  /** A filter of the objects that have elements here. */
  private final BitSet objects = new BitSet();

  /** Where each row lay at first, in the order in which they came; its key still lies there. */
  private int[] begun = new int[PLACES_FIRST];

  private final KeyOrder order = new KeyOrder(new FirstKeys());
  private int rows;
  private long rowBytes;
  private long repetitions;

  /** Written so that the compiler does not leave out reads that only {@link #prefetch} wants. */
  private int unusedSum;

  UnwrittenRows(RowMemory memory) {
    this.memory = memory;
  }

  /** The row under {@code key}, from here or from {@code source}. */
  <E extends Exception> Optional<Bytes> get(Bytes key, RowCache.Source<E> source) throws E {
    int at = start(key);
    return at == NOWHERE ? source.read(key) : PackedRow.value(piece(at), offset(at) + ROW_AT, key);
  }

  /**
   * Brings rows into the processor's cache, as {@link RowCache#prefetch} does.
   *
   * @return the keys of those that may not be here
   */
  List<Bytes> prefetch(List<Bytes> keys) {
    if (rows == 0) {
      return keys;
    }
    long[] present = places;
    int sum = 0;
    for (Bytes key : keys) {
      sum += (int) present[key.hashCode() & present.length - 1];
    }
    List<Bytes> missing = new ArrayList<>();
    for (Bytes key : keys) {
      int hash = key.hashCode();
      long entry = (long) PLACE.getAcquire(present, hash & present.length - 1);
      if (entry != 0 && (int) (entry >>> Integer.SIZE) == hash) {
        int at = (int) entry - 1;
        sum += PackedRow.touch(piece(at), offset(at));
      } else {
        missing.add(key);
      }
    }
    unusedSum = sum;
    return missing;
  }

  /** The bytes that a row takes here. */
  static int bytes(Bytes key, Optional<Bytes> value) {
    return ROW_AT + PackedRow.bytes(key, value);
  }

  /**
   * Changes a row; without a value it is deleted.
   *
   * @param key of a row that takes at most {@link #ROW_BYTES_MAX}, and {@link #COMMIT_BYTES_MAX}
   *     with all others since {@link #isDue} was asked
   */
  void change(Bytes key, Optional<Bytes> value) {
    int hash = key.hashCode();
    long[] present = places;
    int place = place(present, hash, key);
    int at = (int) present[place] - 1;
    boolean isNew = at == NOWHERE;
    if (isNew) {
      rows++;
      sections.add(KeySections.section(key));
      KeySections.object(key).ifPresent(object -> objects.set(bitOf(object)));
    } else {
      repetitions++;
    }
    int needed = bytes(key, value);
    int capacity = isNew ? 0 : capacity(at);
    if (capacity < needed) {
      if (!isNew) {
        INT.set(piece(at), offset(at), MOVED);
      }
      at = makeSpace(needed);
      rowBytes += needed - capacity;
    }
    PackedRow.write(piece(at), offset(at) + ROW_AT, key, value);
    if (isNew) {
      begun = rows > begun.length ? Arrays.copyOf(begun, 2 * begun.length) : begun;
      begun[rows - 1] = at;
    }
    PLACE.setRelease(present, place, (long) hash << Integer.SIZE | at + 1);
    if (rows > present.length / 4 * 3) {
      places = twice(present);
    }
  }

  private int capacity(int at) {
    return (int) INT.get(piece(at), offset(at));
  }

  private int makeSpace(int needed) {
    if (RowMemory.PIECE_BYTES - filled < needed) {
      pieces[piecesTaken] = memory.lend();
      piecesTaken++;
      filled = 0;
    }
    int at = (piecesTaken - 1) * RowMemory.PIECE_BYTES + filled;
    INT.set(piece(at), offset(at), needed);
    filled += needed;
    return at;
  }

  private static long[] twice(long[] present) {
    long[] more = new long[present.length * 2];
    for (long entry : present) {
      if (entry != 0) {
        int place = (int) (entry >>> Integer.SIZE) & more.length - 1;
        while (more[place] != 0) {
          place = place + 1 & more.length - 1;
        }
        more[place] = entry;
      }
    }
    return more;
  }

  private int start(Bytes key) {
    long[] present = places;
    return (int) (long) PLACE.getAcquire(present, place(present, key.hashCode(), key)) - 1;
  }

  /** The place that has the row under {@code key}, or the free one that it would get. */
  private int place(long[] present, int hash, Bytes key) {
    int place = hash & present.length - 1;
    long entry = (long) PLACE.getAcquire(present, place);
    while (entry != 0 && !((int) (entry >>> Integer.SIZE) == hash && isAt((int) entry - 1, key))) {
      place = place + 1 & present.length - 1;
      entry = (long) PLACE.getAcquire(present, place);
    }
    return place;
  }

  private boolean isAt(int at, Bytes key) {
    return PackedRow.isUnder(piece(at), offset(at) + ROW_AT, key);
  }

  private byte[] piece(int at) {
    return pieces[at / RowMemory.PIECE_BYTES];
  }

  private static int offset(int at) {
    return at % RowMemory.PIECE_BYTES;
  }

  @Override
  public int changes() {
    return rows;
  }

  /** About in the order of the keys: RocksDB looks for the place of each near the one before. */
  @Override
  public void forEach(BiConsumer<Bytes, Optional<Bytes>> row) {
    for (long ordered : inOrder()) {
      int start = (int) (ordered & (1L << AT_BITS) - 1);
      byte[] piece = piece(start);
      int at = offset(start) + ROW_AT;
      Bytes key = PackedRow.key(piece, at);
      row.accept(key, PackedRow.value(piece, at, key));
    }
  }

  /** The rows' offsets, each in the low bits below its abbreviated key; sorted. */
  private long[] inOrder() {
    KeyPrefixes keys = new KeyPrefixes();
    for (int i = 0; i < rows; i++) {
      keys.see(piece(begun[i]), offset(begun[i]) + ROW_AT);
    }
    long[] ordered = new long[rows];
    int row = 0;
    for (long entry : places) {
      if (entry != 0) {
        int at = (int) entry - 1;
        ordered[row] = keys.of(piece(at), offset(at) + ROW_AT) << AT_BITS | at;
        row++;
      }
    }
    Arrays.sort(ordered);
    return ordered;
  }

  /**
   * The first rows here that lie in {@code range}, in their order; nobody may change rows
   * meanwhile.
   *
   * @return at most {@code most}; empty if that would take too long
   */
  Optional<List<UnwrittenStart.Row>> first(KeyRange range, boolean backward, int most) {
    return order.first(range, backward, most, rows).map(this::read);
  }

  private List<UnwrittenStart.Row> read(int[] numbers) {
    // The rows lie far apart: touching them first overlaps the cache misses.
    for (int number : numbers) {
      unusedSum += PackedRow.touch(piece(begun[number]), offset(begun[number]));
    }
    List<UnwrittenStart.Row> read = new ArrayList<>(numbers.length);
    for (int number : numbers) {
      int at = begun[number];
      Bytes key = PackedRow.key(piece(at), offset(at) + ROW_AT);
      at = capacity(at) == MOVED ? start(key) : at;
      read.add(new UnwrittenStart.Row(key, PackedRow.value(piece(at), offset(at) + ROW_AT, key)));
    }
    return read;
  }

  /** The keys where the rows lay at first. */
  private final class FirstKeys implements KeyOrder.Keys {
    @Override
    public Bytes of(int row) {
      return PackedRow.key(piece(begun[row]), offset(begun[row]) + ROW_AT);
    }

    @Override
    public int compare(int row, Bytes key) {
      return PackedRow.compareKey(piece(begun[row]), offset(begun[row]) + ROW_AT, key);
    }
  }

  /** Whether a key in {@code range} may be here. */
  boolean mayHave(KeyRange range) {
    Optional<Bytes> object = KeySections.object(range);
    if (object.isPresent()) {
      return objects.get(bitOf(object.get()));
    }
    Bytes first = sections.ceiling(KeySections.section(range.from()));
    return first != null && (range.to().isEmpty() || first.compareTo(range.to().get()) < 0);
  }

  private static int bitOf(Bytes object) {
    return object.hashCode() & OBJECT_BITS - 1;
  }

  /** Whether it is time to write them: waiting for more would save little, or take too much. */
  boolean isDue() {
    return rows >= ROWS_MAX
        || rows >= ROWS_WORTH_WRITING && repetitions < rows / CHANGES_PER_REPETITION
        || rows > 0 && memory.isSpent();
  }

  /** Memory that all rows take together, and no less than {@link #bytes} of each. */
  long bytes() {
    return rowBytes;
  }

  /** Says that no more rows will come, and that the memory will be back once these are written. */
  void leave() {
    memory.leave(piecesTaken);
  }

  /** Returns the memory, after {@link #leave}. Later reads return garbage. */
  void release() {
    memory.takeBack(Arrays.asList(pieces).subList(0, piecesTaken));
  }
}
