package io.raftwood.raft;

/**
 * A result with its position in the group's log.
 *
 * @param value the outcome
 * @param appliedIndex for a write the log index of its entry; for a read the index up to which the
 *     serving replica had applied
 * @param stale whether a read was served with less consistency than asked for, because no leader
 *     replied in time
 */
public record Replicated<T>(T value, long appliedIndex, boolean stale) {}
