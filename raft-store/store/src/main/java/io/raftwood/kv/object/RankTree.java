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
   * Where the row of a rank is.
   *
   * @param place where to begin
   * @param skip rows to pass by from there
   */
  record Start(Bytes place, long skip) {}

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
      put(batch, ROOT, new RankBranch(1, List.of(new RankBranch.Part(Bytes.EMPTY, 0, 1))));
      return;
    }
    RankBranch root = insert(batch, present.get(), floor, place);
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

  /** The branch, which begins at {@code start}, with one more row at {@code place}. */
  private RankBranch insert(StorageBatch batch, RankBranch branch, Bytes start, Bytes place) {
    int at = branch.find(place);
    RankBranch.Part part = branch.parts().get(at);
    Bytes from = at == 0 ? start : part.separator();
    RankBranch counted = branch.plus(at, 1);
    if (branch.level() == 1) {
      return part.rows() < ROWS_MAX ? counted : splitRows(batch, counted, at, from);
    }
    RankBranch below = insert(batch, branch(batch, part.branch()), from, place);
    if (!below.isFull()) {
      put(batch, part.branch(), below);
      return counted;
    }
    put(batch, part.branch(), below.firstHalf());
    RankBranch second = below.secondHalf();
    return counted.split(at, below.middle(), create(batch, second), second.rows());
  }

  private RankBranch splitRows(StorageBatch batch, RankBranch branch, int at, Bytes from) {
    long half = branch.parts().get(at).rows() / 2;
    KeyRange rest = new KeyRange(rows.concat(from), KeyRange.prefix(rows).to());
    try (StorageCursor cursor = batch.scan(rest)) {
      for (long left = half; left > 0; left--) {
        cursor.next();
      }
      Bytes before = cursor.key();
      cursor.next();
      Bytes separator = shortest(before, cursor.key()).slice(rows.length());
      return branch.split(at, separator, 0, branch.parts().get(at).rows() - half);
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
    RankBranch branch = root.get();
    int at = branch.find(place);
    Bytes from = floor;
    long rank = branch.rowsBefore(at);
    while (branch.level() > 1) {
      from = at == 0 ? from : branch.parts().get(at).separator();
      branch = branch(view, branch.parts().get(at).branch());
      at = branch.find(place);
      rank += branch.rowsBefore(at);
    }
    from = at == 0 ? from : branch.parts().get(at).separator();
    KeyRange before = KeyRange.of(rows.concat(from), rows.concat(place));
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

  /** Where the row of {@code rank} is; there are more rows than that. */
  Start find(StorageView view, long rank) {
    RankBranch branch = branch(view, ROOT);
    int at = branch.findRank(rank);
    Bytes from = floor;
    long skip = rank - branch.rowsBefore(at);
    while (branch.level() > 1) {
      from = at == 0 ? from : branch.parts().get(at).separator();
      branch = branch(view, branch.parts().get(at).branch());
      at = branch.findRank(skip);
      skip -= branch.rowsBefore(at);
    }
    return new Start(at == 0 ? from : branch.parts().get(at).separator(), skip);
  }
}
