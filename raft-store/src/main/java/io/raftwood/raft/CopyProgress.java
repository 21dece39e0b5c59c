package io.raftwood.raft;

/**
 * How far a replica has come with copying its leader's snapshot.
 *
 * @param doneBytes received, or found on its own disk and verified
 * @param leftBytes still to receive or to verify
 */
public record CopyProgress(long doneBytes, long leftBytes) {}
