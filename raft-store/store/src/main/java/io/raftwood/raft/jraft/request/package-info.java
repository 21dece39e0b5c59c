/** The processors of appends, heartbeats, read-index and vote requests from other replicas. */
package io.raftwood.raft.jraft.request;
