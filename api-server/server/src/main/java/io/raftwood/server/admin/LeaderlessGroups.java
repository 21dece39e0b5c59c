package io.raftwood.server.admin;

import io.raftwood.admin.HealthCheck.Probe;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Decides which probes a group without a leader fails. It would fail them on every node, and
 * proxies are better off with nodes that serve the other data. Ticks come from one thread; readable
 * from any.
 */
public final class LeaderlessGroups {
  /** For a group that this process has never seen with a leader: its replicas may be starting. */
  private static final Duration FIRST_ELECTION = Duration.ofSeconds(30);

  private final LongSupplier nanoClock;
  private final Map<String, Seen> groups = new ConcurrentHashMap<>();

  /** When a group was first seen, and whether it has had a leader since. */
  private record Seen(long nanos, boolean led) {}

  public LeaderlessGroups(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  void tick(List<String> names, Predicate<String> hasLeader) {
    groups.keySet().retainAll(names);
    for (String name : names) {
      Seen now = new Seen(nanoClock.getAsLong(), hasLeader.test(name));
      groups.merge(name, now, (first, last) -> new Seen(first.nanos, first.led || last.led));
    }
  }

  /**
   * The most lenient probe that {@code group} fails. A voter that has restarted has not shown that
   * it does its part until it has seen a leader, so a rolling restart must not go on.
   */
  Probe failsFrom(String group, boolean votesHere) {
    long now = nanoClock.getAsLong();
    Seen seen = groups.getOrDefault(group, new Seen(now, false));
    if (seen.led) {
      return Probe.ALL_GROUPS;
    }
    if (now - seen.nanos < FIRST_ELECTION.toNanos()) {
      return Probe.CLIENTS;
    }
    return votesHere ? Probe.OWN_REPLICAS : Probe.ALL_GROUPS;
  }
}
