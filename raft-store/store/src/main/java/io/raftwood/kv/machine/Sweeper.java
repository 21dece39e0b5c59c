package io.raftwood.kv.machine;

import io.raftwood.kv.row.Databases;
import io.raftwood.kv.row.SweepRow;
import io.raftwood.raft.Command;
import io.raftwood.raft.machine.Housekeeper;
import io.raftwood.storage.StorageView;
import java.util.Optional;

/** The housekeeper that proposes pages to {@link SweepMachine} during a sweep. Stateless. */
public final class Sweeper implements Housekeeper {
  /** Some milliseconds of work on the apply thread. */
  private static final Command PAGE = SweepMachine.command(2000);

  /**
   * How far a sweep has come.
   *
   * @param trimming whether it comes after a split; else it counts for one
   * @param rows how many it has examined in the database that it is in
   */
  public record Progress(boolean trimming, long rows) {}

  /** The progress of the group that {@code view} shows; empty if it neither counts nor trims. */
  public static Optional<Progress> progress(StorageView view) {
    return SweepRow.nextDatabase(view)
        .flatMap(database -> SweepRow.read(Databases.in(database, view)))
        .map(row -> new Progress(row.phase() == SweepRow.Phase.TRIM, row.examined()));
  }

  @Override
  public Optional<Command> next(StorageView view, long clockMillis) {
    return SweepRow.read(view).map(inFlight -> PAGE);
  }

  @Override
  public boolean isBulk() {
    return true;
  }
}
