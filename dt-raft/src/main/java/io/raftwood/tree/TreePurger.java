package io.raftwood.tree;

import io.raftwood.kv.DatabasePayload;
import io.raftwood.kv.row.Databases;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.machine.Housekeeper;
import io.raftwood.storage.StorageView;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.structure.TreePurge;
import java.util.Optional;

/** The housekeeper that proposes purges of dropped trees and dead nodes. Stateless. */
public final class TreePurger implements Housekeeper {
  /** Rows removed by one purge: some milliseconds of work on the apply thread. */
  private static final int ROWS = 2000;

  private static final Command PURGE =
      Command.of(Family.TREE.id(), TreeCommandCodec.encode(new TreeCommand.Purge(ROWS)));

  @Override
  public Optional<Command> next(StorageView view, long clockMillis) {
    return Databases.used(view).stream()
        .filter(database -> TreePurge.isDue(Databases.in(database, view)))
        .findFirst()
        .map(database -> DatabasePayload.wrap(database, PURGE));
  }
}
