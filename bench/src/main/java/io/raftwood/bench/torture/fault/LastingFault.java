package io.raftwood.bench.torture.fault;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** A fault that is held while a sound majority must serve, and what is demanded meanwhile. */
public record LastingFault(FaultKind kind, Target target) {
  public static final int NODES = 3;

  /** The servers' default, and the unit of all times here. */
  public static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(2);

  /** Whom a fault strikes. */
  public enum Target {
    /** The leader of {@code data-0}, {@code meta} and the cache. */
    LEADER,
    /** A node that leads none of these. */
    FOLLOWER,
    /** All nodes alike. */
    ALL;

    public String token() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The lasting forms of {@code kind}, if it has any. */
  public static List<LastingFault> of(FaultKind kind) {
    return targets(kind).stream().map(target -> new LastingFault(kind, target)).toList();
  }

  private static List<Target> targets(FaultKind kind) {
    return switch (kind) {
      case HUNG_SYNC, HUNG_DISK, LARGE_PACKETS, DEAF, FLIP_MESSAGE ->
          List.of(Target.LEADER, Target.FOLLOWER);
      case KILL_LEADER,
          PAUSE_LEADER,
          RESTART_LOOP,
          FREEZE_LOOP,
          ISOLATE_LEADER,
          MUTE,
          BRIDGE,
          SLOW_LINK,
          DISK_FAILS,
          DISK_FULL,
          SYNC_FAILS,
          CLOCK_JUMP,
          CLOCK_DRIFT,
          DNS_FAILS,
          DNS_HANGS ->
          List.of(Target.LEADER);
      case PAUSE_ONE -> List.of(Target.FOLLOWER);
      case SLOW_SYNC -> List.of(Target.LEADER, Target.ALL);
      case PACKET_LOSS, LOG_UNREAD -> List.of(Target.ALL);
      // No sound majority is left.
      case KILL_MAJORITY, KILL_ALL, PAUSE_MAJORITY, MAJORITY_RING, SWIZZLE_CLOG, POWER_CUT ->
          List.of();
      // To the other nodes, these are pause-one or kill-leader.
      case KILL_ONE,
          ISOLATE_ONE,
          FAILOVER,
          FLIP_LOG,
          FLIP_VOTE,
          FLIP_TABLET,
          FLIP_SNAPSHOT,
          CUT_LOG,
          CUT_TABLET,
          CUT_SNAPSHOT ->
          List.of();
      // Requests and scenarios, which end by themselves.
      case LEADER_TRANSFER,
          SNAPSHOT_STORM,
          MEMBERSHIP,
          LARGE_VALUES,
          SPLIT_CHANGE,
          RESTART_UNAPPLIED,
          PROMOTE_RESTARTED,
          STANDBY,
          SPLIT,
          PLAIN_SPLIT,
          PIN,
          PLAIN_PIN ->
          List.of();
    };
  }

  /** How long it is held. */
  public Duration hold() {
    // A leader commits without its disk until its log's queue is full, for about half a minute.
    return timeouts(stallsDisk() && target == Target.LEADER ? 25 : 15);
  }

  /** The time from the onset within which the sound nodes must serve again. */
  public Duration bound() {
    // A slow link is told from a busy one by three late seconds, and a second for each MB in
    // flight.
    return timeouts(kind == FaultKind.SLOW_LINK ? 8 : 5);
  }

  /** The longest time between two successes that is steady service. */
  public Duration steadyGap() {
    // With slow syncs, entries commit a second or two apart; TCP backs off after each loss.
    return timeouts(kind == FaultKind.SLOW_SYNC || kind == FaultKind.PACKET_LOSS ? 2 : 1);
  }

  /** Whether the loss of a sound node would stop service at any time of the fault. */
  public boolean leavesNoSpare() {
    return switch (kind) {
      case RESTART_LOOP,
          FREEZE_LOOP,
          PACKET_LOSS,
          SLOW_LINK,
          FLIP_MESSAGE,
          SLOW_SYNC,
          CLOCK_JUMP,
          CLOCK_DRIFT,
          LOG_UNREAD ->
          false;
      default -> true;
    };
  }

  /** Whether the struck node must fail its readiness, and the others must not. */
  public boolean stallsDisk() {
    return kind == FaultKind.HUNG_SYNC || kind == FaultKind.HUNG_DISK;
  }

  /** Whether no election may happen, since no other node would be better off. */
  public boolean keepsTerms() {
    return kind == FaultKind.SLOW_SYNC && target == Target.ALL;
  }

  /** The node that is struck if {@code leader} leads. */
  public int struck(int leader) {
    return target == Target.FOLLOWER ? after(leader) : leader;
  }

  /** The nodes that must serve. Of a bridge, only the middle belongs to every majority. */
  public List<Integer> sound(int leader) {
    return IntStream.range(0, NODES)
        .filter(node -> target == Target.ALL || node != struck(leader))
        .filter(node -> kind != FaultKind.BRIDGE || node != after(leader))
        .boxed()
        .toList();
  }

  /** The name in reports. */
  @Override
  public String toString() {
    return kind.token() + " at " + target.token();
  }

  static int after(int node) {
    return (node + 1) % NODES;
  }

  static Duration timeouts(int count) {
    return ELECTION_TIMEOUT.multipliedBy(count);
  }
}
