package io.raftwood.tree;

import io.raftwood.kv.row.Databases;
import io.raftwood.raft.Command;
import io.raftwood.raft.machine.Housekeeper;
import io.raftwood.storage.StorageView;
import io.raftwood.tree.structure.HeightSurvey;
import java.util.Optional;

/**
 * Tracks the height of the group's highest tree by repeatedly scanning all trees, a few at a time.
 * Proposes nothing. The value is for monitoring: it is as old as the last scan, which takes a
 * second per several hundred trees. Reading it is thread-safe.
 */
public final class TreeHeights implements Housekeeper {
  private static final int STEP = 32;

  private HeightSurvey survey = HeightSurvey.BEGIN;
  private int database;
  private int highestSoFar;
  private volatile int highest;

  @Override
  public synchronized Optional<Command> next(StorageView view, long clockMillis) {
    survey = survey.goOn(Databases.in(database, view), STEP);
    if (survey.complete()) {
      highestSoFar = Math.max(highestSoFar, survey.highest());
      survey = HeightSurvey.BEGIN;
      database =
          Databases.used(view).stream().filter(next -> next > database).findFirst().orElse(0);
      if (database == 0) {
        highest = highestSoFar;
        highestSoFar = 0;
      }
    }
    return Optional.empty();
  }

  /** Levels of the highest tree; 0 if there is none, or no walk is complete yet. */
  public int highest() {
    return highest;
  }
}
