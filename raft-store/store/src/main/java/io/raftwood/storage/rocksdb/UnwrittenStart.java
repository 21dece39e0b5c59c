package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The buffered changes at the start of a key range, which RocksDB does not have yet.
 *
 * @param covered the part of the range that these are all changes of
 * @param rows in the order of the walk
 */
record UnwrittenStart(KeyRange covered, List<Row> rows) {
  /** A changed row; without a value it was deleted. */
  record Row(Bytes key, Optional<Bytes> value) {}

  /**
   * Reads the changes; no commit may run meanwhile.
   *
   * @param least entries that the covered part has at least, unless it is the whole range
   * @return empty if RocksDB has to be given the rows first
   */
  static Optional<UnwrittenStart> read(
      KeyRange range, boolean backward, int least, UnwrittenRows older, UnwrittenRows newer) {
    // A change of a score deletes one row and puts another, so twice as many often fall short.
    return read(range, backward, least, 2 * least, older, newer)
        .or(() -> read(range, backward, least, 4 * least, older, newer));
  }

  private static Optional<UnwrittenStart> read(
      KeyRange range,
      boolean backward,
      int least,
      int most,
      UnwrittenRows older,
      UnwrittenRows newer) {
    Optional<List<Row>> below = older.first(range, backward, most);
    Optional<List<Row>> above = newer.first(range, backward, most);
    if (below.isEmpty() || above.isEmpty()) {
      return Optional.empty();
    }
    List<Row> rows = merged(below.get(), above.get(), backward, most);
    if (below.get().size() < most && above.get().size() < most) {
      return Optional.of(new UnwrittenStart(range, rows));
    }
    Bytes end = rows.getLast().key();
    return rows.stream().filter(row -> row.value().isPresent()).count() < least
        ? Optional.empty()
        : Optional.of(new UnwrittenStart(upTo(range, backward, end), rows));
  }

  /** Ends with the first list that has {@code most} rows: more may follow it that are not known. */
  private static List<Row> merged(List<Row> older, List<Row> newer, boolean backward, int most) {
    if (older.isEmpty()) {
      return newer;
    }
    List<Row> rows = new ArrayList<>();
    int o = 0;
    int n = 0;
    while (Math.max(o, n) < most && o + n < older.size() + newer.size()) {
      int order = o == older.size() ? 1 : -1;
      if (o < older.size() && n < newer.size()) {
        order = compare(older.get(o), newer.get(n), backward);
      }
      rows.add(order < 0 ? older.get(o) : newer.get(n));
      o += order <= 0 ? 1 : 0;
      n += order >= 0 ? 1 : 0;
    }
    return rows;
  }

  private static int compare(Row one, Row other, boolean backward) {
    return backward ? other.key().compareTo(one.key()) : one.key().compareTo(other.key());
  }

  /** The part of {@code range} that a walk passes up to {@code end}, which is included. */
  static KeyRange upTo(KeyRange range, boolean backward, Bytes end) {
    return backward
        ? new KeyRange(end, range.to())
        : new KeyRange(range.from(), Optional.of(end.concat(Bytes.of(0))));
  }
}
