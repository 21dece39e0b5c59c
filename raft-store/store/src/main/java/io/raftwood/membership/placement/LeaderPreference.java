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
 * Every node observes, so that the wait survives a change of the meta group's leader. For one
 * thread.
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
  private final Map<String, PeerId> formerLeaders = new HashMap<>();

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
   * @param attempts how often the preferred voter was offered leadership, or has got it
   * @param asked whether this node has counted a transfer that it has not seen yet
   */
  private record Watch(Sight sight, long since, int attempts, boolean asked) {}

  /** The transfer that is due in {@code group}, if any; instead of {@link #note}. */
  Optional<MembershipStep> next(String group, GroupPlacement wanted, GroupObservation seen) {
    long now = nanoClock.getAsLong();
    Optional<Watch> due =
        observe(group, wanted, seen)
            .filter(watch -> watch.sight().ready() && seen.canTakeOver(watch.sight().preferred()))
            .filter(watch -> now - watch.since() >= calm(watch.attempts()).toNanos());
    due.ifPresent(
        watch -> watches.put(group, new Watch(watch.sight(), now, watch.attempts() + 1, true)));
    return due.map(watch -> new MembershipStep.TransferLeadership(watch.sight().preferred()));
  }

  /** Notes who leads {@code group}; to be called at each tick. */
  void note(String group, GroupPlacement wanted, GroupObservation seen) {
    var unused = observe(group, wanted, seen);
  }

  private Optional<Watch> observe(String group, GroupPlacement wanted, GroupObservation seen) {
    if (wanted.voters().isEmpty()) {
      return Optional.empty();
    }
    PeerId preferred = preferred(wanted, seen);
    if (seen.leader().equals(preferred)) {
      formerLeaders.put(group, preferred);
    }
    // One that has given way says that it warms up, too. Its successor may have done so earlier.
    boolean slower =
        seen.warming().contains(preferred)
            && (!seen.warming().contains(seen.leader())
                || !seen.leader().equals(preferred) && preferred.equals(formerLeaders.get(group)));
    boolean ready = seen.isPlacedAs(wanted) && seen.caughtUp(preferred, LAG) && !slower;
    Sight sight = new Sight(seen.leader(), preferred, ready);
    return Optional.of(watches.compute(group, (name, before) -> after(before, sight)));
  }

  /** A leader with a full disk rejects writes that add data, whatever space the others have. */
  private static PeerId preferred(GroupPlacement wanted, GroupObservation seen) {
    return wanted.voters().stream()
        .filter(voter -> !seen.full().contains(voter))
        .findFirst()
        .orElse(wanted.voters().get(0));
  }

  private Watch after(Watch before, Sight sight) {
    long now = nanoClock.getAsLong();
    if (before == null || !before.sight().preferred().equals(sight.preferred())) {
      return new Watch(sight, now, 0, false);
    }
    boolean leads = sight.leader().equals(sight.preferred());
    if (before.sight().equals(sight)) {
      boolean trusted = leads && now - before.since() >= TRUST.toNanos();
      return trusted ? new Watch(sight, before.since(), 0, false) : before;
    }
    boolean gained = leads && !before.sight().leader().equals(sight.leader());
    int attempts = before.attempts() + (gained && !before.asked() ? 1 : 0);
    return new Watch(sight, now, attempts, before.asked() && !gained);
  }

  private static Duration calm(int attempts) {
    Duration wait = CALM;
    for (int i = 0; i < attempts && wait.compareTo(CALM_MAX) < 0; i++) {
      wait = wait.multipliedBy(2);
    }
    return wait.compareTo(CALM_MAX) < 0 ? wait : CALM_MAX;
  }
}
