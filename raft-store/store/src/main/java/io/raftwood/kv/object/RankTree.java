package io.raftwood.kv.object;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.StorageView;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * A counted B+tree over ordered rows, for rank queries. A {@link RankBranch} has the counts of
 * neighbouring parts, which are rows at level 1 and branches above. A part begins at its separator
 * and ends where the next one begins; the first one begins where its branch does. No rows, no
 * branches.
 *
 * <p>To find the parts of a row takes single reads only: walks cost more, and each change needs
 * them all. Pure functions over the tablet.
 */
final class RankTree {
  /** Most rows of a part, which bounds the scan for a rank. */
  static final int ROWS_MAX = 256;

  /** A branch is longer only if neighbouring rows share kibibytes of their keys. */
  private static final int FREE_BYTES_MAX = 16 << 10;

  private static final long ROOT = 1;

  /** The row with the number of the newest branch, if that is not {@link #ROOT}. */
  private static final long LAST = 0;

  private final Bytes rows;
  private final Bytes branches;
  private final Bytes floor;
  private final BranchBuffer buffer;

  /**
   * Counts the rows whose keys begin with {@code rows}, in branches under the prefix {@code
   * branches}.
   *
   * @param floor a place before which there are no rows: walks in the first part begin there
   * @param buffer branches are read and written through it; its owner flushes it
   */
  RankTree(Bytes rows, Bytes branches, Bytes floor, BranchBuffer buffer) {
    this.buffer = buffer;
    this.floor = floor;
    this.rows = rows;
    this.branches = branches;
  }

  /**
   * A part at level 1.
   *
   * @param to where the next part begins; empty for the last one
   * @param rank that of its first row
   */
  record Leaf(Bytes from, Optional<Bytes> to, long rank, long rows) {}

  private Bytes key(long number) {
    return new ByteWriter(branches.length() + Long.BYTES).raw(branches).u64(number).toBytes();
  }

  private Optional<RankBranch> root(StorageView view) {
    return buffer.get(view, key(ROOT));
  }

  private RankBranch branch(StorageView view, long number) {
    return buffer
        .get(view, key(number))
        .orElseThrow(() -> new StorageException("no counts at " + key(number)));
  }

  private void put(StorageBatch batch, long number, RankBranch branch) {
    buffer.put(batch, key(number), branch);
  }

  /** A row has been added at {@code place}. */
  void inserted(StorageBatch batch, Bytes place) {
    Optional<RankBranch> present = root(batch);
    if (present.isEmpty()) {
      begin(batch, 1);
    } else {
      insert(batch, present.get(), place, 1, (from, half) -> middle(batch, from, half));
    }
  }

  /**
   * The first rows have been added at {@code places}, which ascend. Leaves the tree as single
   * insertions would, but descends once for each part and scans nothing.
   */
  void filled(StorageBatch batch, List<Bytes> places) {
    int counted = Math.min(places.size(), ROWS_MAX);
    begin(batch, counted);
    // The last part begins with this row, and is split when it has one more than it may.
    for (int first = 0; counted < places.size(); first += ROWS_MAX / 2) {
      int end = Math.min(places.size(), first + ROWS_MAX + 1);
      int middle = first + ROWS_MAX / 2;
      insert(
          batch,
          branch(batch, ROOT),
          places.get(counted),
          end - counted,
          (from, half) -> shortest(places.get(middle - 1), places.get(middle)));
      counted = end;
    }
  }

  /** Finds where a part is split. */
  @FunctionalInterface
  interface Middle {
    /** The separator after the first {@code half} rows of the part that begins at {@code from}. */
    Bytes separator(Bytes from, long half);
  }

  private void begin(StorageBatch batch, int count) {
    put(batch, ROOT, new RankBranch(1, List.of(new RankBranch.Part(Bytes.EMPTY, 0, count))));
  }

  private void insert(StorageBatch batch, RankBranch old, Bytes place, int count, Middle middle) {
    RankBranch root = insertBelow(batch, old, floor, place, count, middle);
    if (root.isFull()) {
      long left = create(batch, root.firstHalf());
      long right = create(batch, root.secondHalf());
      root = root.above(left, right);
    }
    put(batch, ROOT, root);
  }

  private long create(StorageBatch batch, RankBranch branch) {
    long last = batch.get(key(LAST)).map(RankBranch::readNumber).orElse(ROOT);
    batch.put(key(LAST), RankBranch.writeNumber(last + 1));
    put(batch, last + 1, branch);
    return last + 1;
  }

  /** The branch, which begins at {@code start}, with more rows in the part of {@code place}. */
  private RankBranch insertBelow(
      StorageBatch batch, RankBranch branch, Bytes start, Bytes place, int count, Middle middle) {
    int at = branch.find(place);
    RankBranch.Part part = branch.parts().get(at);
    Bytes from = at == 0 ? start : part.separator();
    RankBranch counted = branch.plus(at, count);
    if (branch.level() == 1) {
      long all = part.rows() + count;
      return all <= ROWS_MAX
          ? counted
          : counted.split(at, middle.separator(from, all / 2), 0, all - all / 2);
    }
    RankBranch below = insertBelow(batch, branch(batch, part.branch()), from, place, count, middle);
    if (!below.isFull()) {
      put(batch, part.branch(), below);
      return counted;
    }
    put(batch, part.branch(), below.firstHalf());
    RankBranch second = below.secondHalf();
    return counted.split(at, below.middle(), create(batch, second), second.rows());
  }

  private Bytes middle(StorageBatch batch, Bytes from, long half) {
    KeyRange rest = new KeyRange(rows.concat(from), KeyRange.prefix(rows).to());
    try (StorageCursor cursor = batch.scan(rest)) {
      for (long left = half; left > 0; left--) {
        cursor.next();
      }
      Bytes before = cursor.key();
      cursor.next();
      return shortest(before, cursor.key()).slice(rows.length());
    }
  }

  /** The shortest prefix of {@code key} that sorts after {@code before}. */
  private static Bytes shortest(Bytes before, Bytes key) {
    int same = 0;
    while (same < before.length() && before.at(same) == key.at(same)) {
      same++;
    }
    return key.slice(0, same + 1);
  }

  /** The row at {@code place} has been removed. */
  void removed(StorageBatch batch, Bytes place) {
    removed(batch, List.of(place));
  }

  /** Leaves the tree as single removals would, but descends once for each run in one branch. */
  void removed(StorageBatch batch, List<Bytes> places) {
    RankBranch root = remove(batch, branch(batch, ROOT), places);
    while (root.level() > 1 && root.parts().size() == 1) {
      long only = root.parts().get(0).branch();
      root = branch(batch, only);
      buffer.delete(batch, key(only));
    }
    if (root.parts().isEmpty()) {
      buffer.delete(batch, key(ROOT));
      batch.delete(key(LAST));
    } else {
      put(batch, ROOT, root);
    }
  }

  private RankBranch remove(StorageBatch batch, RankBranch old, List<Bytes> places) {
    RankBranch branch = old;
    int from = 0;
    while (from < places.size()) {
      int at = branch.find(places.get(from));
      int to = from + 1;
      if (branch.level() > 1) {
        while (to < places.size() && branch.find(places.get(to)) == at) {
          to++;
        }
        removeBelow(batch, branch.parts().get(at).branch(), places.subList(from, to));
      }
      branch = branch.plus(at, from - to).joined(at);
      from = to;
    }
    return branch;
  }

  private void removeBelow(StorageBatch batch, long number, List<Bytes> places) {
    RankBranch below = remove(batch, branch(batch, number), places);
    if (below.parts().isEmpty()) {
      buffer.delete(batch, key(number));
    } else {
      put(batch, number, below);
    }
  }

  /** The number of rows below {@code place}. */
  long rank(StorageView view, Bytes place) {
    Optional<RankBranch> root = root(view);
    if (root.isEmpty()) {
      return 0;
    }
    Leaf leaf = descend(root.get(), number -> branch(view, number), at(place));
    long rank = leaf.rank();
    KeyRange before = KeyRange.of(rows.concat(leaf.from()), rows.concat(place));
    if (before.isEmpty()) {
      return rank;
    }
    try (StorageCursor cursor = view.first(before, false, ROWS_MAX)) {
      while (cursor.next()) {
        rank++;
      }
    }
    return rank;
  }

  /** The part with the row of {@code rank}; there are more rows than that. */
  Leaf find(StorageView view, long rank) {
    return descend(branch(view, ROOT), number -> branch(view, number), at(rank));
  }

  /** Like {@link #find}, for a caller that has paid for a walk. Only long branches are charged. */
  Leaf peek(StorageView view, long rank) {
    return descend(peekBranch(view, ROOT), number -> peekBranch(view, number), at(rank));
  }

  /** The same for the part with {@code place}; there are rows. */
  Leaf peek(StorageView view, Bytes place) {
    return descend(peekBranch(view, ROOT), number -> peekBranch(view, number), at(place));
  }

  private RankBranch peekBranch(StorageView view, long number) {
    return view.peek(key(number))
        .filter(row -> row.length() <= FREE_BYTES_MAX)
        .map(RankBranch::decode)
        .orElseGet(() -> branch(view, number));
  }

  /** The way down to a leaf. */
  @FunctionalInterface
  interface Path {
    /** Which part of {@code branch} it takes; the branch's first row has {@code rank}. */
    int part(RankBranch branch, long rank);
  }

  private static Path at(Bytes place) {
    return (branch, rank) -> branch.find(place);
  }

  private static Path at(long wanted) {
    return (branch, rank) -> branch.findRank(wanted - rank);
  }

  private Leaf descend(RankBranch root, LongFunction<RankBranch> below, Path path) {
    RankBranch branch = root;
    Bytes from = floor;
    Optional<Bytes> to = Optional.empty();
    long rank = 0;
    while (true) {
      List<RankBranch.Part> parts = branch.parts();
      int at = path.part(branch, rank);
      RankBranch.Part part = parts.get(at);
      from = at == 0 ? from : part.separator();
      to = at + 1 == parts.size() ? to : Optional.of(parts.get(at + 1).separator());
      rank += branch.rowsBefore(at);
      if (branch.level() == 1) {
        return new Leaf(from, to, rank, part.rows());
      }
      branch = below.apply(part.branch());
    }
  }
}
