package io.raftwood.kv.machine;

import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.row.RecordMove;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.machine.Housekeeper;
import io.raftwood.storage.StorageView;
import java.util.Optional;

/** The housekeeper that proposes the next step of a running {@link RecordMove}. Stateless. */
public final class RecordMover implements Housekeeper {
  /** Rows of one command: some milliseconds of work on the apply thread, ten times a second. */
  private static final int ROWS = 1000;

  private static final Command MOVE =
      Command.of(Family.KV.id(), KvCommandCodec.encode(new KvCommand.MoveRecords(ROWS)));

  /**
   * How far the move of a group's records is, from 0 to 1; empty if it is not in progress.
   *
   * @param view the group's state
   */
  public static Optional<Double> progress(StorageView view) {
    return RecordMove.progress(view);
  }

  @Override
  public Optional<Command> next(StorageView view, long clockMillis) {
    return RecordMove.isInProgress(view) ? Optional.of(MOVE) : Optional.empty();
  }
}
