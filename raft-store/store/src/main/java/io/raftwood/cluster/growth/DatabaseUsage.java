package io.raftwood.cluster.growth;

/** The keys that {@code group} has of {@code database}, and an estimate of their size. */
public record DatabaseUsage(int database, String group, long keys, long bytes) {}
