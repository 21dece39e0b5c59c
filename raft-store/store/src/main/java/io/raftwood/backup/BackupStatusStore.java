package io.raftwood.backup;

import io.raftwood.raft.Command;
import io.raftwood.raft.Deadline;
import java.util.concurrent.CompletableFuture;

/** A node's access to the {@link BackupStatusMachine}. */
public interface BackupStatusStore {
  /** Reads this node's replica, which may lag but needs no majority. Blocks on the disk. */
  BackupStatus local();

  CompletableFuture<BackupStatus> update(Command command, Deadline deadline);
}
