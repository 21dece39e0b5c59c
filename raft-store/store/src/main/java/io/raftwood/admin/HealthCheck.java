package io.raftwood.admin;

import io.raftwood.cluster.CacheRoster;
import java.util.List;

/**
 * One condition of readiness.
 *
 * @param name short, stable, e.g. {@code raft-leader:data-0}
 * @param passed whether it holds
 * @param detail why it does not, or how it stands
 * @param failsFrom the most lenient probe that fails with it
 */
public record HealthCheck(String name, boolean passed, String detail, Probe failsFrom) {
  /** What readiness is asked for, from the most lenient to the strictest. */
  public enum Probe {
    /** Whether to send clients here. */
    CLIENTS,
    /** That, and whether this node does its part in its groups. */
    OWN_REPLICAS,
    /** That, and whether every group is served. */
    ALL_GROUPS
  }

  /** A check for all probes. */
  public HealthCheck(String name, boolean passed, String detail) {
    this(name, passed, detail, Probe.CLIENTS);
  }

  /** This check as {@code probe} takes it. */
  public HealthCheck in(Probe probe) {
    return passed || probe.compareTo(failsFrom) >= 0
        ? this
        : new HealthCheck(name, true, detail + "; no other node serves better", failsFrom);
  }

  /** Whether it is the check {@code cache}, or a check of a cache group. */
  public boolean isOfCache() {
    return name.equals("cache") || CacheRoster.names(name.substring(name.indexOf(':') + 1));
  }

  /** Whether all of {@code checks} pass for clients, apart from those of the cache. */
  public static boolean passWithoutCache(List<HealthCheck> checks) {
    return checks.stream().allMatch(check -> check.in(Probe.CLIENTS).passed || check.isOfCache());
  }
}
