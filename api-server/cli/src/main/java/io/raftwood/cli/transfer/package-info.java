/**
 * {@code raftwood export} and {@code raftwood import}: records and trees as JSON lines, and records
 * out of a running hustdb or Redis.
 *
 * <p>Belongs here: the line format, checkpoints, and the scans of those servers. Does not belong
 * here: backup files ({@code cli.backup}).
 */
package io.raftwood.cli.transfer;
