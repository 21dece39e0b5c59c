package io.raftwood.backup;

/**
 * A node's backup and restore services.
 *
 * @param views of this node's replicas
 * @param holds of their writes
 * @param restores into all groups
 * @param past views from history
 * @param status of scheduled backups
 */
public record Backups(
    BackupViews views,
    WriteHolds holds,
    RestoreStore restores,
    HistoryViews past,
    BackupStatusStore status) {}
