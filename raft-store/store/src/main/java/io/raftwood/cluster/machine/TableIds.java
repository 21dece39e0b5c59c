package io.raftwood.cluster.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The ids of {@code set_table} that were issued and not yet used; part of the log format. Time is
 * replicated time.
 *
 * @param list in the order of issue
 */
record TableIds(List<Issued> list) {
  /** The maximum number of outstanding ids. */
  static final int COUNT_MAX = 128;

  /** How long an id is valid. */
  static final long TIMEOUT_MILLIS = 10_000;

  private static final Layout<Issued> ISSUED =
      f -> new Issued(f.counter(Issued::id), f.counter(Issued::millis));

  private static final Layout<TableIds> LAYOUT =
      Layout.inFormat(1, f -> new TableIds(f.list(TableIds::list, ISSUED, COUNT_MAX)));

  private static final TableIds NONE = new TableIds(List.of());

  TableIds {
    list = List.copyOf(list);
  }

  /**
   * One id.
   *
   * @param id its 16 digits as a number
   * @param millis when it was issued
   */
  record Issued(long id, long millis) {}

  /** The ids that are still valid at {@code now}. */
  TableIds at(long now) {
    return new TableIds(
        list.stream().filter(issued -> now - issued.millis() <= TIMEOUT_MILLIS).toList());
  }

  boolean contains(long id) {
    return list.stream().anyMatch(issued -> issued.id() == id);
  }

  TableIds with(long id, long now) {
    List<Issued> more = new ArrayList<>(list);
    more.add(new Issued(id, now));
    return new TableIds(more);
  }

  TableIds without(long id) {
    return new TableIds(list.stream().filter(issued -> issued.id() != id).toList());
  }

  Bytes encode() {
    return LAYOUT.encode(this);
  }

  /** Reads the row, if there is one. */
  static TableIds decode(Optional<Bytes> row) {
    return row.map(LAYOUT::decode).orElse(NONE);
  }
}
