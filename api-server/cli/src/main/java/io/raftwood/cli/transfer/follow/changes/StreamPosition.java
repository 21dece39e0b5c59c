package io.raftwood.cli.transfer.follow.changes;

/** A replication offset between two changes, and the source's database that is selected there. */
public record StreamPosition(long offset, int database) {}
