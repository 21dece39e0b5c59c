package io.raftwood.server.member;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The data groups of which this node has known no leader for longer than an election takes. Ticks
 * come from one thread; readable from any.
 */
public final class LeaderContact {
  private static final Duration PATIENCE_MIN = Duration.ofSeconds(5);
  private static final int ELECTION_TIMEOUTS = 3;

  /** Stands for all groups while the node has no cluster map. */
  private static final String UNKNOWN = "";

  private final long patienceNanos;
  private final LongSupplier nanoClock;
  private final Map<String, Long> leaderlessSince = new HashMap<>();
  private volatile Set<String> lost = Set.of();
  private volatile boolean cutOff;

  public LeaderContact(Duration electionTimeout, LongSupplier nanoClock) {
    this.patienceNanos =
        Math.max(PATIENCE_MIN.toNanos(), ELECTION_TIMEOUTS * electionTimeout.toNanos());
    this.nanoClock = nanoClock;
  }

  /** Notes which of the data {@code groups} have a leader now. */
  public void tick(List<String> groups, Predicate<String> hasLeader) {
    long now = nanoClock.getAsLong();
    List<String> leaderless =
        groups.isEmpty() ? List.of(UNKNOWN) : groups.stream().filter(hasLeader.negate()).toList();
    long begun = leaderlessSince.getOrDefault(UNKNOWN, now);
    leaderlessSince.keySet().retainAll(leaderless);
    leaderless.forEach(group -> leaderlessSince.putIfAbsent(group, begun));
    Set<String> overdue =
        leaderless.stream()
            .filter(group -> now - leaderlessSince.get(group) >= patienceNanos)
            .collect(Collectors.toUnmodifiableSet());
    lost = overdue;
    cutOff = overdue.size() >= Math.max(1, groups.size());
  }

  /** Takes all data {@code groups} for lost at once, until the next tick. */
  public void lose(List<String> groups) {
    lost = Set.copyOf(groups);
    cutOff = true;
  }

  public Set<String> lost() {
    return lost;
  }

  /** Whether all data groups are lost. While one is not, some keys are still served here. */
  public boolean isCutOff() {
    return cutOff;
  }
}
