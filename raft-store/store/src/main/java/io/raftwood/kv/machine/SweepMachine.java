package io.raftwood.kv.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.row.Catalogues;
import io.raftwood.kv.row.Databases;
import io.raftwood.kv.row.RecordMove;
import io.raftwood.kv.row.SweepRow;
import io.raftwood.kv.row.SweepRow.Phase;
import io.raftwood.kv.size.Holdings;
import io.raftwood.kv.size.Inventory;
import io.raftwood.kv.size.SizeListing;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Command;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.Machine;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.raft.machine.RowSweep;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageSnapshot;
import io.raftwood.storage.StorageView;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state machine for the part of a split that grows with the group's size, a page of rows for
 * each command: before the split it counts both halves, and after it deletes the foreign one. Its
 * queries are {@link RuleCheck}, {@link DatabaseSize#QUERY}, {@link Holdings#QUERY} and {@link
 * SizeListing}. Stateless.
 */
public final class SweepMachine implements Machine {

  private static final int ROWS_MAX = 10_000;
  private static final Layout<Integer> COMMAND =
      Layout.inFormat(1, f -> f.count(rows -> rows, 1, ROWS_MAX));

  private final List<RowSweep> trims;
  private final Inventory trees;

  /** For a group without trees. */
  public SweepMachine(List<RowSweep> otherTrims) {
    this(otherTrims, (_, _, _, _, _) -> true);
  }

  /** Trims records and objects, and the rows of other families by {@code otherTrims}. */
  public SweepMachine(List<RowSweep> otherTrims, Inventory trees) {
    this.trees = trees;
    trims =
        Stream.concat(RecordSweeps.TRIM.stream(), otherTrims.stream())
            .sorted(Comparator.comparing(sweep -> sweep.rows().from()))
            .toList();
  }

  /** The command that sweeps up to so many {@code rows}, 1..10,000. */
  public static Command command(int rows) {
    return Command.of(Family.SWEEP.id(), COMMAND.encode(rows));
  }

  @Override
  public int family() {
    return Family.SWEEP.id();
  }

  @Override
  public Bytes apply(ApplyContext context, Bytes command) {
    int limit = decode(command);
    SweepRow.nextDatabase(context.batch())
        .ifPresent(database -> sweep(Databases.in(database, context), limit));
    return Bytes.EMPTY;
  }

  private static int decode(Bytes command) {
    try {
      return COMMAND.decode(command);
    } catch (MalformedBytesException e) {
      throw new CorruptEntryException("sweep: " + e.getMessage(), e);
    }
  }

  private void sweep(ApplyContext database, int limit) {
    SweepRow start = SweepRow.read(database.batch()).orElseThrow();
    List<RowSweep> sweeps =
        switch (start.phase()) {
          case CLEAR -> List.of(Catalogues.CLEAR);
          case COUNT -> RecordSweeps.COUNT;
          case TRIM -> trims;
        };
    Optional<SweepRow> rest = new SweepPage(database, start, limit).run(sweeps);
    if (rest.isPresent()) {
      rest.get().write(database.batch());
    } else if (start.phase() == Phase.CLEAR && database.ownership().isPreparing()) {
      SweepRow.begin(database.batch(), Phase.COUNT);
    } else {
      database.batch().delete(SweepRow.KEY);
    }
  }

  /** A database that is first used later needs no sweep: its writes count all that it has. */
  @Override
  public void ownershipChanged(ApplyContext context, Ownership before) {
    Ownership now = context.ownership();
    for (int number : Databases.used(context.batch())) {
      StorageBatch database = Databases.in(number, context).batch();
      if (before.isPreparing()
          && now.epoch() != before.epoch()
          && !now.slots().equals(before.slots())) {
        Catalogues.adopt(database, now.slots());
        SweepRow.begin(database, Phase.TRIM);
      } else if (now.isPreparing() || before.isPreparing()) {
        SweepRow.begin(database, Phase.CLEAR);
      }
    }
  }

  /** Counting finds records only in the order of names, so their move has to be finished. */
  @Override
  public boolean isSettled(StorageView view) {
    return SweepRow.read(view).isEmpty() && !RecordMove.isInProgress(view);
  }

  @Override
  public boolean adds(Bytes command) {
    return false;
  }

  @Override
  public int queryLevel(Bytes query) {
    return query.equals(Holdings.QUERY.payload()) || SizeListing.isOne(query)
        ? Feature.HTTP_DATABASES.level()
        : FeatureLevel.FIRST;
  }

  @Override
  public Bytes query(QueryContext context, Bytes query) {
    try (StorageSnapshot moment = context.view().moment()) {
      if (query.equals(DatabaseSize.QUERY.payload())) {
        return DatabaseSize.RESULT.encode(DatabaseSize.of(moment, context.ownership()));
      }
      if (query.equals(Holdings.QUERY.payload())) {
        return Holdings.RESULT.encode(Holdings.of(moment, context.ownership(), trees));
      }
      if (SizeListing.isOne(query)) {
        return SizeListing.Page.LAYOUT.encode(
            SizeListing.LAYOUT.decode(query).run(moment, context.ownership(), trees));
      }
      return RuleCheck.Page.LAYOUT.encode(
          RuleCheck.LAYOUT.decode(query).run(moment, context.ownership().rule()));
    }
  }
}
