/** Keeps the replication stream of a Redis on disk, and applies it to a cluster exactly once. */
package io.raftwood.cli.transfer.follow.changes;
