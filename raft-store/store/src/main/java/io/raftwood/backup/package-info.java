/**
 * Backup and restore. A group's data is exported as items that are independent of the row format:
 * read page by page from a snapshot ({@link io.raftwood.backup.BackupViews}), and put into groups
 * again by replicated commands of a family of their own ({@link
 * io.raftwood.backup.RestoreMachine}).
 *
 * <p>Belongs here: views, pages, the restore commands and their machine, the port through which a
 * restore reaches groups. Does not belong here: what an item means (each family's {@link
 * io.raftwood.backup.Archive}), files, HTTP.
 */
package io.raftwood.backup;
