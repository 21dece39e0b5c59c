package io.raftwood.kv.row;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageView;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The progress of one database's sweep. The row exists while one is in progress.
 *
 * @param next rows with lower keys are done
 * @param orphans rows that are deleted before it goes on: the elements of a trimmed object
 * @param examined how many rows it has passed
 */
public record SweepRow(Phase phase, Bytes next, Optional<KeyRange> orphans, long examined) {
  public static final Bytes KEY = Bytes.of(Keyspace.SWEEP.tag());

  private static final Layout<KeyRange> RANGE =
      f -> KeyRange.of(f.sized(KeyRange::from), f.sized(range -> range.to().orElseThrow()));
  private static final Layout<SweepRow> LAYOUT =
      Layout.inFormat(
          1,
          f ->
              new SweepRow(
                  f.oneOf(SweepRow::phase, List.of(Phase.values())),
                  f.sized(SweepRow::next),
                  f.optional(SweepRow::orphans, RANGE),
                  f.varint(SweepRow::examined)));

  /** The steps of a sweep, in their order. */
  public enum Phase {
    /** Deletes what was counted for an earlier cut. */
    CLEAR,
    /** Builds a catalogue for each half. */
    COUNT,
    /** Deletes the rows of foreign slots. */
    TRIM
  }

  public static Optional<SweepRow> read(StorageView database) {
    return database.get(KEY).map(LAYOUT::decode);
  }

  /** The database to sweep now. Database 0 comes last, so its row tells whether there is any. */
  public static Optional<Integer> nextDatabase(StorageView group) {
    return read(group)
        .flatMap(inFlight ->
            Databases.used(group).stream()
                .filter(database -> read(Databases.in(database, group)).isPresent())
                .max(Comparator.naturalOrder()));
  }

  public static void begin(StorageBatch database, Phase phase) {
    new SweepRow(phase, Bytes.EMPTY, Optional.empty(), 0).write(database);
  }

  /** Whether the catalogues of a split that is being prepared cover the row at {@code key}. */
  static boolean hasCounted(StorageView database, Bytes key) {
    return read(database)
        .map(row -> row.phase == Phase.COUNT && key.compareTo(row.next) < 0)
        .orElse(true);
  }

  public void write(StorageBatch database) {
    database.put(KEY, LAYOUT.encode(this));
  }
}
