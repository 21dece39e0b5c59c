package io.raftwood.raft;

import io.raftwood.bytes.Bytes;

/**
 * The result of a query.
 *
 * @param result encoded by the query's family
 * @param appliedIndex the log index up to which the serving replica had applied
 * @param consistency the guarantee it was really read with. {@code LOCAL} for a linearizable read
 *     says that a follower has met a record which may have ended by the leader's clock
 */
public record QueryResult(Bytes result, long appliedIndex, ReadConsistency consistency) {}
