package io.raftwood.admin;

import io.raftwood.cluster.CacheRoster;
import java.util.List;

/**
 * One condition of readiness.
 *
 * @param name short, stable, e.g. {@code raft-leader:data-0}
 * @param passed whether it holds
 * @param detail why it does not, or how it stands
 */
public record HealthCheck(String name, boolean passed, String detail) {
  /** Whether it is the check {@code cache}, or a check of a cache group. */
  public boolean isOfCache() {
    return name.equals("cache") || CacheRoster.names(name.substring(name.indexOf(':') + 1));
  }

  /** Whether all of {@code checks} pass, apart from those of the cache. */
  public static boolean passWithoutCache(List<HealthCheck> checks) {
    return checks.stream().allMatch(check -> check.passed || check.isOfCache());
  }
}
