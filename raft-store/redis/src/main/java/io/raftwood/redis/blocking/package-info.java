/**
 * Blocking calls of Redis clients. The client's node runs the call ({@link
 * io.raftwood.redis.blocking.BlockedCall}), the leader of the keys' group decides whose turn it is,
 * and receipts in the replicated state keep a popped element until its client has it.
 */
package io.raftwood.redis.blocking;
