package io.raftwood.bench.torture.fault;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** The kinds of faults. */
public enum FaultKind {
  /** SIGKILL for any node, started again after a while. */
  KILL_ONE(Means.PROCESSES),
  /** SIGKILL for the leader of a group. */
  KILL_LEADER(Means.PROCESSES),
  /** SIGKILL for a majority at once. */
  KILL_MAJORITY(Means.PROCESSES),
  /** SIGKILL for all nodes at once. */
  KILL_ALL(Means.PROCESSES),
  /** SIGSTOP for any node for 1 to 20 s. */
  PAUSE_ONE(Means.PROCESSES),
  /** SIGSTOP for the leader of a group for 1 to 20 s. */
  PAUSE_LEADER(Means.PROCESSES),
  /** SIGSTOP for a majority. */
  PAUSE_MAJORITY(Means.PROCESSES),
  /** One node is killed and started again and again, whether it was ready or not. */
  RESTART_LOOP(Means.PROCESSES),
  /** The leadership of all data groups is transferred repeatedly. */
  LEADER_TRANSFER(Means.REQUESTS),
  /** Every replica takes snapshots, one after another. */
  SNAPSHOT_STORM(Means.REQUESTS),
  /** A voter, often the leader, is taken out of a data group and added again. */
  MEMBERSHIP(Means.REQUESTS),
  /** One node is partitioned in both directions. */
  ISOLATE_ONE(Means.NETWORK),
  /** The leader of a group is partitioned in both directions. */
  ISOLATE_LEADER(Means.NETWORK),
  /** One node, often a leader, can send but not receive. */
  DEAF(Means.NETWORK),
  /** One node, often a leader, can receive but not send. */
  MUTE(Means.NETWORK),
  /** Every node reaches a majority, but each a different one. */
  MAJORITY_RING(Means.NETWORK),
  /** Two partitions, and one node that reaches both. */
  BRIDGE(Means.NETWORK),
  /** A part of all packets between nodes is lost. */
  PACKET_LOSS(Means.NETWORK),
  /** One node's interface is slow. */
  SLOW_LINK(Means.NETWORK),
  /** Links break one by one in random order, and come back in another. */
  SWIZZLE_CLOG(Means.NETWORK),
  /** The power of all nodes fails at once: what they had not synced is gone when they return. */
  POWER_CUT(Means.DISKS),
  /** One node's disk fails every write and sync, until the node exits. */
  DISK_FAILS(Means.DISKS),
  /** One node's disk has no free block for a while. */
  DISK_FULL(Means.DISKS),
  /** Every sync of one node fails while its writes succeed, until the node exits. */
  SYNC_FAILS(Means.CALLS),
  /** Every sync of one node takes up to a second longer. */
  SLOW_SYNC(Means.CALLS),
  /** One bit flips in a Raft log of a node that does not run. */
  FLIP_LOG(Means.FILES),
  /** One bit flips in a replica's term and vote. */
  FLIP_VOTE(Means.FILES),
  /** One bit flips in a replica's state. */
  FLIP_TABLET(Means.FILES),
  /** One bit flips in a stored snapshot. */
  FLIP_SNAPSHOT(Means.FILES),
  /** A file of a Raft log is truncated. */
  CUT_LOG(Means.FILES),
  /** A file of a replica's state is truncated. */
  CUT_TABLET(Means.FILES),
  /** A file of a stored snapshot is truncated. */
  CUT_SNAPSHOT(Means.FILES),
  /** One node's wall clock jumps hours ahead or back, and returns. */
  CLOCK_JUMP(Means.CLOCKS),
  /** All clocks of one node go up to 5 % too fast or too slowly. */
  CLOCK_DRIFT(Means.CLOCKS),
  /** The leader of a group is killed, and the time until the next one is measured. */
  FAILOVER(Means.SEQUENCE),
  /** While a voter is replaced, old leader and new voter are cut off from the others. */
  SPLIT_CHANGE(Means.NETWORK),
  /** A byte is altered in some of the packets that a node receives from other nodes. */
  FLIP_MESSAGE(Means.NETWORK),
  /** Values of up to 32 MiB are put among the small ones. */
  LARGE_VALUES(Means.REQUESTS),
  /** All nodes are killed, and those that return first have much to catch up and to apply. */
  RESTART_UNAPPLIED(Means.SEQUENCE),
  /** A restarted learner becomes a voter, and then only it can lead. */
  PROMOTE_RESTARTED(Means.SEQUENCE),
  /** The leader of a group becomes a standby, is restarted, and votes again. */
  STANDBY(Means.SEQUENCE),
  /** A data group splits, and between two steps nodes are killed, paused, cut off or wiped. */
  SPLIT(Means.SEQUENCE),
  /** A data group splits, whatever else happens meanwhile. */
  PLAIN_SPLIT(Means.REQUESTS),
  /** A pin changes, and between two steps nodes are killed, paused, cut off or wiped. */
  PIN(Means.SEQUENCE),
  /** A pin changes again and again, whatever else happens meanwhile. */
  PLAIN_PIN(Means.REQUESTS),
  /** Every sync of one node blocks. */
  HUNG_SYNC(Means.CALLS),
  /** All I/O of one node below its data directory blocks. */
  HUNG_DISK(Means.CALLS),
  /** The links of one node drop large packets: heartbeats pass, and entries do not. */
  LARGE_PACKETS(Means.NETWORK),
  /** No node can resolve the name of another. */
  DNS_FAILS(Means.CALLS),
  /** Every lookup of a node's name blocks. */
  DNS_HANGS(Means.CALLS),
  /** SIGSTOP and SIGCONT for one node, again and again. */
  FREEZE_LOOP(Means.PROCESSES),
  /** All nodes block when they write to their log output, as at a full pipe that nobody reads. */
  LOG_UNREAD(Means.CALLS);

  private static final int VOTERS = 3;

  /** The mechanism that a fault needs. */
  public enum Means {
    /** Signals, which every machine supports. */
    PROCESSES,
    /** Requests that clients and operators can send. */
    REQUESTS,
    /** Signals and requests in a fixed order, on an otherwise healthy cluster. */
    SEQUENCE,
    /** A network that can drop and delay packets. */
    NETWORK,
    /** Disks that can fail. */
    DISKS,
    /** Processes whose calls of the C library can be intercepted. */
    CALLS,
    /** Files of a node that does not run, which others can replace. */
    FILES,
    /** Processes whose clocks can be faked. */
    CLOCKS
  }

  private final Means means;

  FaultKind(Means means) {
    this.means = means;
  }

  public Means means() {
    return means;
  }

  /**
   * Whether no other fault may overlap: the other nodes must restore what this one destroys, or
   * meet a deadline, or a node could not start, or not say why it exits.
   */
  boolean alone() {
    return means == Means.FILES
        || means == Means.SEQUENCE
        || this == SPLIT_CHANGE
        || this == LOG_UNREAD
        || needsHostNames();
  }

  /** Whether the nodes must have names as their Raft addresses. */
  public boolean needsHostNames() {
    return this == DNS_FAILS || this == DNS_HANGS;
  }

  /** How many nodes there must be: groups have three voters, and some faults need a spare node. */
  public int nodes() {
    return switch (this) {
      case PLAIN_SPLIT, PLAIN_PIN -> 1;
      case SPLIT_CHANGE -> VOTERS + 1;
      default -> VOTERS;
    };
  }

  /** Whether it adds a data group. */
  public boolean splits() {
    return this == SPLIT || this == PLAIN_SPLIT;
  }

  /** The name on the command line: lower case with dashes. */
  public String token() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * The kind of this name.
   *
   * @throws IllegalArgumentException when there is none
   */
  public static FaultKind named(String word) {
    return Arrays.stream(values())
        .filter(kind -> kind.token().equals(word))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "'"
                    + word
                    + "' is not a fault; there are "
                    + Arrays.stream(values())
                        .map(FaultKind::token)
                        .collect(Collectors.joining(", "))));
  }
}
