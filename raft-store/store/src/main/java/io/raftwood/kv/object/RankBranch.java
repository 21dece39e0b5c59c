package io.raftwood.kv.object;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.storage.StorageException;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * A row of a {@link RankTree}, format 1, specified in {@code docs/internals/formats}. Immutable.
 *
 * @param level 1 = its parts are of rows
 */
record RankBranch(int level, List<Part> parts) {
  private static final int FORMAT = 1;

  /** Small, because each change below a branch rewrites all its parts. */
  private static final int PARTS_MAX = 64;

  /** A branch is also full once its separators exceed this size. */
  private static final int LONG_BYTES = 4096;

  private static final int PARTS_MIN = 4;
  private static final int PART_BYTES = 16;

  /**
   * The range between two separators.
   *
   * @param separator where it begins; the first part's is empty, since it begins with the branch
   * @param branch the number of the branch that has its parts; 0 at level 1
   * @param rows how many there are, from 1
   */
  record Part(Bytes separator, long branch, long rows) {}

  /** The branch in a row; {@link StorageException} when that is none, which is a fault. */
  static RankBranch decode(Bytes row) {
    try {
      ByteReader reader = new ByteReader(row);
      int format = reader.u8();
      if (format != FORMAT) {
        throw new StorageException("counts of format " + format + ": " + row);
      }
      int level = reader.u8();
      List<Part> parts = EncodedParts.read(row, reader, level > 1);
      // Each change would copy a large row, and a command may make many.
      return new RankBranch(level, row.length() <= LONG_BYTES ? parts : List.copyOf(parts));
    } catch (MalformedBytesException e) {
      throw new StorageException("not counts: " + row, e);
    }
  }

  Bytes encode() {
    if (parts instanceof EncodedParts encoded) {
      return encoded.row;
    }
    ByteWriter writer = new ByteWriter(2 + separatorBytes() + parts.size() * PART_BYTES);
    writer.u8(FORMAT).u8(level);
    for (Part part : parts) {
      writer.sized(part.separator());
      if (level > 1) {
        writer.varint(part.branch());
      }
      writer.varint(part.rows());
    }
    return writer.toBytes();
  }

  static Bytes writeNumber(long number) {
    return new ByteWriter(1 + Long.BYTES).u8(FORMAT).u64(number).toBytes();
  }

  static long readNumber(Bytes row) {
    return new ByteReader(row.slice(1)).u64();
  }

  private int separatorBytes() {
    int bytes = 0;
    for (Part part : parts) {
      bytes += part.separator().length();
    }
    return bytes;
  }

  boolean isFull() {
    boolean mayBeLong = parts.size() >= PARTS_MIN && !(parts instanceof EncodedParts);
    return parts.size() > PARTS_MAX || mayBeLong && separatorBytes() > LONG_BYTES;
  }

  long rows() {
    return rowsBefore(parts.size());
  }

  long rowsBefore(int part) {
    long rows = 0;
    for (Part before : parts.subList(0, part)) {
      rows += before.rows();
    }
    return rows;
  }

  /** Which part has {@code place}. */
  int find(Bytes place) {
    int at = 0;
    int behind = parts.size();
    while (at + 1 < behind) {
      int middle = (at + behind) >>> 1;
      if (parts.get(middle).separator().compareTo(place) <= 0) {
        at = middle;
      } else {
        behind = middle;
      }
    }
    return at;
  }

  /** The index of the part that holds the row of {@code rank}, which must exist. */
  int findRank(long rank) {
    int at = 0;
    for (long left = rank - parts.get(0).rows(); left >= 0; left -= parts.get(at).rows()) {
      at++;
    }
    return at;
  }

  /** With so many more rows in a part; a part without rows is gone. */
  RankBranch plus(int at, long more) {
    Part part = parts.get(at);
    long rows = part.rows() + more;
    if (parts instanceof EncodedParts encoded
        && rows > 0
        && ByteWriter.varintLength(rows) == ByteWriter.varintLength(part.rows())) {
      return new RankBranch(level, encoded.withRows(at, rows));
    }
    List<Part> changed = new ArrayList<>(parts);
    if (rows == 0) {
      changed.remove(at);
    } else {
      changed.set(at, new Part(part.separator(), part.branch(), rows));
    }
    return new RankBranch(level, begun(changed));
  }

  /** With the last {@code rows} rows of a part as one of its own. */
  RankBranch split(int at, Bytes separator, long branch, long rows) {
    List<Part> changed = new ArrayList<>(plus(at, -rows).parts);
    changed.add(at + 1, new Part(separator, branch, rows));
    return new RankBranch(level, changed);
  }

  /** With the rows of a part and the one behind it in one, if both are small. */
  RankBranch joined(int at) {
    if (level > 1 || at + 1 >= parts.size()) {
      return this;
    }
    long rows = parts.get(at + 1).rows();
    if (parts.get(at).rows() + rows > RankTree.ROWS_MAX / 2) {
      return this;
    }
    List<Part> changed = new ArrayList<>(parts);
    changed.remove(at + 1);
    return new RankBranch(level, changed).plus(at, rows);
  }

  /** Where {@link #secondHalf} begins. */
  Bytes middle() {
    return parts.get(parts.size() / 2).separator();
  }

  RankBranch firstHalf() {
    return new RankBranch(level, parts.subList(0, parts.size() / 2));
  }

  RankBranch secondHalf() {
    return new RankBranch(
        level, begun(new ArrayList<>(parts.subList(parts.size() / 2, parts.size()))));
  }

  /** The branch above both halves of this one, which have these numbers. */
  RankBranch above(long first, long second) {
    return new RankBranch(
        level + 1,
        List.of(
            new Part(Bytes.EMPTY, first, firstHalf().rows()),
            new Part(middle(), second, secondHalf().rows())));
  }

  private static List<Part> begun(List<Part> changed) {
    if (!changed.isEmpty() && !changed.get(0).separator().isEmpty()) {
      Part first = changed.get(0);
      changed.set(0, new Part(Bytes.EMPTY, first.branch(), first.rows()));
    }
    return changed;
  }

  /** Parts that are decoded on demand: most changes look at a few, and alter one count. */
  private static final class EncodedParts extends AbstractList<Part> implements RandomAccess {
    private final Bytes row;
    private final boolean hasBranches;

    /** Where each part begins, and then where the last one ends. */
    private final int[] starts;

    private EncodedParts(Bytes row, boolean hasBranches, int[] starts) {
      this.row = row;
      this.hasBranches = hasBranches;
      this.starts = starts;
    }

    /** Indexes the parts of {@code row} that {@code reader} has not read yet. */
    static EncodedParts read(Bytes row, ByteReader reader, boolean hasBranches) {
      int[] starts = new int[PARTS_MAX + 1];
      int count = 0;
      while (reader.remaining() > 0) {
        starts = count < starts.length ? starts : Arrays.copyOf(starts, 2 * count);
        starts[count++] = row.length() - reader.remaining();
        reader.skip(reader.count(reader.remaining())).varint();
        if (hasBranches) {
          reader.varint();
        }
      }
      starts = Arrays.copyOf(starts, count + 1);
      starts[count] = row.length();
      return new EncodedParts(row, hasBranches, starts);
    }

    /** With another count in a part, which takes as many bytes as the old one. */
    EncodedParts withRows(int at, long rows) {
      byte[] count =
          new ByteWriter(ByteWriter.varintLength(rows)).varint(rows).toBytes().unsafeArray();
      byte[] changed = row.toArray();
      System.arraycopy(count, 0, changed, starts[at + 1] - count.length, count.length);
      return new EncodedParts(Bytes.wrap(changed), hasBranches, starts);
    }

    @Override
    public Part get(int at) {
      ByteReader reader = new ByteReader(row).skip(starts[Objects.checkIndex(at, size())]);
      return new Part(reader.sized(), hasBranches ? reader.varint() : 0, reader.varint());
    }

    @Override
    public int size() {
      return starts.length - 1;
    }
  }
}
