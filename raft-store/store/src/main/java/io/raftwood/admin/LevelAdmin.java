package io.raftwood.admin;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The cluster's feature level, for operators. Thread-safe; no method blocks. */
public interface LevelAdmin {
  /** The level as this node knows it. */
  int level();

  /** The highest level that this node's build knows. */
  int newest();

  /** Why a feature level keeps this node from being ready, if one does. Cheap. */
  Optional<String> obstacle();

  /** Asks every member which levels it reads. */
  CompletableFuture<LevelReport> look();

  /**
   * Has every member note the newest level that this build reads, if all of them read it: then the
   * cluster is raised within about a second, and no member can go back to an older build. Else
   * nothing is changed, and the report names the obstacles.
   */
  CompletableFuture<LevelReport> raise();
}
