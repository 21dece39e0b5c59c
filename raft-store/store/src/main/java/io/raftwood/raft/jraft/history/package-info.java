/** Point-in-time recovery: the older snapshots and log that a replica keeps, and their replay. */
package io.raftwood.raft.jraft.history;
