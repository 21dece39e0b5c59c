package io.raftwood.raft.jraft.snapshot;

import io.raftwood.raft.apply.Position;
import java.nio.file.Path;

/** Is told of a replica's snapshots. No method throws. */
public interface SnapshotListener {
  /** A checkpoint is about to be taken; on the apply thread. */
  void taking();

  /** The checkpoint in {@code directory}, of that generation of the tablet, is verified. */
  void taken(Path directory, Position position, long generation);

  /** Another replica's snapshot is about to replace the state or the log; on the apply thread. */
  void installing();
}
