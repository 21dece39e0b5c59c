package io.raftwood.cli.transfer.follow.changes;

import io.raftwood.redis.GlobPattern;
import java.util.Map;
import java.util.function.Supplier;

/**
 * What is followed.
 *
 * @param databases the cluster's database for each of the source's
 * @param crossGroupWrites whether a transaction may be divided among groups
 * @param json what the source means by its JSON commands
 */
public record FollowScope(
    Map<Integer, Integer> databases,
    GlobPattern pattern,
    boolean crossGroupWrites,
    Supplier<JsonDialect> json) {
  /** Either one database is followed, or all. */
  boolean hasAllDatabases() {
    return databases.size() > 1;
  }
}
