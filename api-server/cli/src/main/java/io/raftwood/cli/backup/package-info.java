/**
 * {@code raftwood backup}: saves, verifies and restores single-file backups of a whole cluster.
 *
 * <p>Belongs here: the file format, the iteration over groups and nodes, progress. Does not belong
 * here: the meaning of an item ({@code backup} and its families), failover of requests ({@code
 * cli.client}).
 */
package io.raftwood.cli.backup;
