/** Queues and batching for proposals and reads, with the leader's lease and clock. */
package io.raftwood.raft.queue;
