package io.raftwood.backup;

import io.raftwood.raft.RecoveryTarget;
import io.raftwood.raft.RecoveryWindow;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Backup views of past states, replayed from this node's history. */
public interface HistoryViews {
  /**
   * What a node keeps.
   *
   * @param retentionMillis 0 if history is off
   * @param bytes of files that only history holds
   * @param groups the windows of each running replica, oldest first
   */
  record Kept(
      long retentionMillis, long maxBytes, long bytes, Map<String, List<RecoveryWindow>> groups) {}

  /** The state of a replay. */
  sealed interface Status {}

  /** {@code done} entries are applied, of at most {@code total}. */
  record Running(long done, long total) implements Status {}

  /** The view is open. Replicated time was that far behind the wall clocks then, or ahead. */
  record Ready(BackupView view, long lagMillis, long leadMillis) implements Status {}

  /** The replay has ended without a view. */
  record Failed(String reason) implements Status {}

  /** May wait for the disk. */
  Kept kept();

  /**
   * Starts the replay of {@code backup} unless it has begun, and renews that backup. The replay and
   * its view end with the backup ({@link BackupViews#end}).
   *
   * @return completes when the replay ends, or after a moment
   */
  CompletableFuture<Status> replay(String backup, String group, RecoveryTarget target);
}
