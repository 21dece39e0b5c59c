package io.raftwood.kv.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.row.SweepRow;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.RowSweep;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import java.util.List;
import java.util.Optional;

/** The part of a sweep that one command does. */
final class SweepPage {
  /** A command stops once the examined rows reach this size. */
  private static final long BYTES_MAX = 8 << 20;

  private final ApplyContext context;
  private final SweepRow start;
  private final int limit;
  private Bytes next;
  private Optional<KeyRange> orphans;
  private int examined;
  private long bytes;

  /** Goes on from {@code start} for at most {@code limit} rows. */
  SweepPage(ApplyContext context, SweepRow start, int limit) {
    this.context = context;
    this.start = start;
    this.limit = limit;
    this.next = start.next();
    this.orphans = start.orphans();
  }

  /** Runs {@code sweeps}, which are in key order; where to resume, unless they are finished. */
  Optional<SweepRow> run(List<RowSweep> sweeps) {
    boolean finished = deleteOrphans();
    for (RowSweep sweep : sweeps) {
      finished = finished && visit(sweep);
    }
    return finished
        ? Optional.empty()
        : Optional.of(new SweepRow(start.phase(), next, orphans, start.examined() + examined));
  }

  private boolean visit(RowSweep sweep) {
    KeyRange all = sweep.rows();
    KeyRange rest = next.compareTo(all.from()) > 0 ? new KeyRange(next, all.to()) : all;
    if (rest.isEmpty()) {
      return true;
    }
    try (StorageCursor rows = context.batch().scan(rest)) {
      while (rows.next()) {
        Bytes key = rows.key();
        Bytes value = rows.value();
        charge(key, value);
        next = key.concat(Bytes.of(0));
        orphans = sweep.visitor().visit(context, key, value);
        if (isFull() || !deleteOrphans()) {
          return false;
        }
      }
    }
    return true;
  }

  private boolean deleteOrphans() {
    if (orphans.isEmpty()) {
      return true;
    }
    try (StorageCursor rows = context.batch().scan(orphans.get())) {
      while (rows.next()) {
        Bytes key = rows.key();
        charge(key, rows.value());
        context.batch().delete(key);
        if (isFull()) {
          orphans = Optional.of(new KeyRange(key, orphans.get().to()));
          return false;
        }
      }
    }
    orphans = Optional.empty();
    return true;
  }

  private void charge(Bytes key, Bytes value) {
    examined++;
    bytes += key.length() + (long) value.length();
  }

  private boolean isFull() {
    return examined >= limit || bytes >= BYTES_MAX;
  }
}
