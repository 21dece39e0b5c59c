package io.raftwood.membership.placement;

import io.raftwood.raft.PeerId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Decides when to transfer a group's leadership to its preferred leader, the first voter with free
 * disk space. That voter must have been up, caught up and as warm as the leader for {@link #CALM},
 * under one leader and in the desired configuration. The wait doubles after each attempt, up to
 * {@link #CALM_MAX}, until the voter has led for {@link #TRUST}, so that leadership does not flap.
 * For one thread.
 */
public final class LeaderPreference {
  /** How long everything must have been as it is before the first attempt. */
  static final Duration CALM = Duration.ofSeconds(5);

  /** The longest wait between two attempts. */
  static final Duration CALM_MAX = Duration.ofMinutes(5);

  /** Having led for so long, the first voter gets leadership back after {@link #CALM} again. */
  static final Duration TRUST = Duration.ofMinutes(1);

  /** A replication lag of so many entries does not begin the wait anew. */
  private static final long LAG = 1_000;

  private final LongSupplier nanoClock;
  private final Map<String, Watch> watches = new HashMap<>();

  /** Measures time with {@code nanoClock}, monotonic nanoseconds. */
  public LeaderPreference(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /**
   * One observation of a group.
   *
   * @param leader its leader
   * @param preferred the voter that is to lead
   * @param ready whether that one could lead now
   */
  private record Sight(PeerId leader, PeerId preferred, boolean ready) {}

  /**
   * An observation that has not changed.
   *
   * @param since when it began
   * @param attempts how often leadership was asked for
   */
  private record Watch(Sight sight, long since, int attempts) {}

  /** The transfer that is due in {@code group}, if any; to be called at each tick. */
  Optional<MembershipStep> next(String group, GroupPlacement wanted, GroupObservation seen) {
    if (wanted.voters().isEmpty()) {
      return Optional.empty();
    }
    long now = nanoClock.getAsLong();
    PeerId preferred = preferred(wanted, seen);
    boolean slower = seen.warming().contains(preferred) && !seen.warming().contains(seen.leader());
    boolean ready = wanted.sameAs(seen.actual()) && seen.caughtUp(preferred, LAG) && !slower;
    Watch watch = watch(group, new Sight(seen.leader(), preferred, ready), now);
    Duration lasted = Duration.ofNanos(now - watch.since());
    if (preferred.equals(seen.leader())) {
      if (lasted.compareTo(TRUST) >= 0) {
        watches.put(group, new Watch(watch.sight(), watch.since(), 0));
      }
      return Optional.empty();
    }
    if (!ready || !seen.canTakeOver(preferred) || lasted.compareTo(calm(watch.attempts())) < 0) {
      return Optional.empty();
    }
    watches.put(group, new Watch(watch.sight(), now, watch.attempts() + 1));
    return Optional.of(new MembershipStep.TransferLeadership(preferred));
  }

  /** A leader with a full disk rejects writes that add data, whatever space the others have. */
  private static PeerId preferred(GroupPlacement wanted, GroupObservation seen) {
    return wanted.voters().stream()
        .filter(voter -> !seen.full().contains(voter))
        .findFirst()
        .orElse(wanted.voters().get(0));
  }

  private Watch watch(String group, Sight sight, long now) {
    Watch before = watches.get(group);
    if (before != null && before.sight().equals(sight)) {
      return before;
    }
    boolean sameWish = before != null && before.sight().preferred().equals(sight.preferred());
    Watch begun = new Watch(sight, now, sameWish ? before.attempts() : 0);
    watches.put(group, begun);
    return begun;
  }

  private static Duration calm(int attempts) {
    Duration wait = CALM;
    for (int i = 0; i < attempts && wait.compareTo(CALM_MAX) < 0; i++) {
      wait = wait.multipliedBy(2);
    }
    return wait.compareTo(CALM_MAX) < 0 ? wait : CALM_MAX;
  }

  /** Drops all observations: this node no longer leads the meta group. */
  void forget() {
    watches.clear();
  }
}
