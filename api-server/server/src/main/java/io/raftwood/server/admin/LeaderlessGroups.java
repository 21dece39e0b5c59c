package io.raftwood.server.admin;

import io.raftwood.admin.HealthCheck.Probe;
import io.raftwood.server.member.LeaderContact;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Decides which probes a group without a leader fails. It would fail them on every node, so once an
 * election has had its time, proxies are better off with nodes that serve the other data. Ticks
 * come from one thread; readable from any.
 */
public final class LeaderlessGroups {
  /** For a group that this process has never seen with a leader: its replicas may be starting. */
  private static final Duration FIRST_ELECTION = Duration.ofSeconds(30);

  private final Duration election;
  private final LongSupplier nanoClock;
  private final Map<String, Seen> groups = new ConcurrentHashMap<>();

  /** When a group last had a leader, or else when it was first seen. */
  private record Seen(long nanos, boolean led) {}

  public LeaderlessGroups(Duration electionTimeout, LongSupplier nanoClock) {
    election = LeaderContact.patience(electionTimeout);
    this.nanoClock = nanoClock;
  }

  void tick(List<String> names, Predicate<String> hasLeader) {
    long now = nanoClock.getAsLong();
    groups.keySet().retainAll(names);
    for (String name : names) {
      if (hasLeader.test(name)) {
        groups.put(name, new Seen(now, true));
      } else {
        groups.putIfAbsent(name, new Seen(now, false));
      }
    }
  }

  /**
   * The most lenient probe that {@code group} fails. A voter that has restarted has not shown that
   * it does its part until it has seen a leader, so a rolling restart must not go on.
   */
  Probe failsFrom(String group, boolean votesHere) {
    Seen seen = groups.get(group);
    if (seen == null) {
      return Probe.CLIENTS;
    }
    long waited = nanoClock.getAsLong() - seen.nanos();
    if (waited < election.toNanos() || !seen.led() && waited < FIRST_ELECTION.toNanos()) {
      return Probe.CLIENTS;
    }
    return votesHere && !seen.led() ? Probe.OWN_REPLICAS : Probe.ALL_GROUPS;
  }
}
