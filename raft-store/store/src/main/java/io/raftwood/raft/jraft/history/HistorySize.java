package io.raftwood.raft.jraft.history;

/**
 * The size of the files that only a replica's history holds.
 *
 * @param bytes the disk space that dropping everything would free
 * @param largestBaseBytes the largest part of that in one base snapshot
 */
public record HistorySize(long bytes, long largestBaseBytes) {}
