package io.raftwood.raft;

/**
 * The progress of a replica's download of its leader's snapshot.
 *
 * @param doneBytes received, or found on its own disk and verified
 * @param leftBytes still to receive or to verify
 */
public record CopyProgress(long doneBytes, long leftBytes) {}
