package io.raftwood.raft.jraft.snapshot;

import io.raftwood.raft.apply.Position;
import java.nio.file.Path;

/** Is told of a replica's snapshots. A method throws only if the log is damaged. */
public interface SnapshotListener {
  /** A checkpoint is about to be taken; on the apply thread. */
  void taking();

  /** The checkpoint in {@code directory}, of that generation of the tablet, is verified. */
  void taken(Path directory, Position position, long generation);

  /**
   * The snapshot that ends with this entry is being loaded, after a copy or at a start. It replaces
   * a log that lacks the entry, even if the state stays. On the apply thread.
   */
  void loading(long index, long term);

  /** Another replica's snapshot is about to replace the state; on the apply thread. */
  void installing();
}
