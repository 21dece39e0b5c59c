package io.raftwood.cluster;

import io.raftwood.bytes.Layout;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * When the replicas of a dead node are rebuilt on others. Times are a proposer's wall clock, in
 * milliseconds since 1970.
 *
 * @param decided false until a founder or an admin has turned healing on or off
 * @param delayMillis how long a node must have been silent; 0 = healing is off
 * @param pausedUntilMillis nothing is healed before
 * @param healed the latest healing of each node, oldest first
 */
public record HealingPolicy(
    boolean decided, long delayMillis, long pausedUntilMillis, List<Healed> healed) {
  /** That of an upgraded cluster. */
  public static final HealingPolicy UNDECIDED = new HealingPolicy(false, 0, 0, List.of());

  /** That of a new cluster. Apply uses it, so another one needs a feature level. */
  public static final Duration DELAY = Duration.ofMinutes(30);

  /** More than the age up to which a report is current. */
  public static final Duration DELAY_MIN = Duration.ofSeconds(5);

  /** The longest delay, and the longest pause. */
  public static final Duration DURATION_MAX = Duration.ofDays(365);

  private static final Layout<Healed> HEALED =
      f -> new Healed(f.field(Healed::node, ClusterFields.NAME), f.counter(Healed::millis));

  static final Layout<HealingPolicy> LAYOUT =
      f ->
          new HealingPolicy(
              f.flag(HealingPolicy::decided),
              f.varint(HealingPolicy::delayMillis, 0, DURATION_MAX.toMillis()),
              f.counter(HealingPolicy::pausedUntilMillis),
              f.list(HealingPolicy::healed, HEALED));

  /** When the cluster has stopped waiting for {@code node}. */
  public record Healed(String node, long millis) {}

  public HealingPolicy {
    healed = List.copyOf(healed);
  }

  /** Whether a policy can have this delay. */
  public static boolean isDelay(long millis) {
    return millis == 0 || millis >= DELAY_MIN.toMillis() && millis <= DURATION_MAX.toMillis();
  }

  public boolean isOn() {
    return delayMillis > 0;
  }

  public boolean isPausedAt(long millis) {
    return millis < pausedUntilMillis;
  }

  public Optional<Healed> lastOf(String node) {
    return healed.stream().filter(one -> one.node().equals(node)).findFirst();
  }

  public HealingPolicy withDelay(long millis) {
    return new HealingPolicy(true, millis, pausedUntilMillis, healed);
  }

  public HealingPolicy pausedUntil(long millis) {
    return new HealingPolicy(decided, delayMillis, millis, healed);
  }

  /** With {@code latest} in place of its node's earlier healing. */
  public HealingPolicy after(Healed latest) {
    List<Healed> all =
        Stream.concat(without(latest.node()).healed.stream(), Stream.of(latest)).toList();
    return new HealingPolicy(decided, delayMillis, pausedUntilMillis, all);
  }

  /** Without the healing of a node that has returned, or has left. */
  public HealingPolicy without(String node) {
    List<Healed> others = healed.stream().filter(one -> !one.node().equals(node)).toList();
    return new HealingPolicy(decided, delayMillis, pausedUntilMillis, others);
  }
}
