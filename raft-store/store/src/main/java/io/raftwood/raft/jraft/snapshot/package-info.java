/** Snapshots: creation, transfer, verification and repair. */
package io.raftwood.raft.jraft.snapshot;
