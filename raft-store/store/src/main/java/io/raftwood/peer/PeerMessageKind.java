package io.raftwood.peer;

/** The kinds of messages; tags are never reused ({@code docs/internals/formats}). */
public enum PeerMessageKind {
  /** A command or query for a group that the receiver hosts. */
  FORWARD(1),
  /** The startup handshake: the receiver's identity, and what it knows of the sender. */
  HELLO(2),
  /** Periodic report of a node's replicas. */
  REPORT(3),
  /** A change of the cluster map for the meta group's leader. */
  CLUSTER_COMMAND(4),
  /** One step of a membership change for a group's leader. */
  MEMBERSHIP_STEP(5),
  /** The state hash that a replica took at a barrier. */
  STATE_HASH(6),
  /** Announcement of a leadership transfer to the voters, which suspends the vote refusal. */
  TRANSFER_ANNOUNCEMENT(7),
  /** A replica is to take a snapshot now. */
  TAKE_SNAPSHOT(12),
  /** What is left on a survivor's disk, while a recovery is being prepared. */
  RECOVERY_FACTS(13),
  /** One step of a recovery, for a survivor. */
  RECOVERY_STEP(14),
  /** Which feature levels a node reads. */
  FEATURE_LEVEL(15),
  /** Changes of a group that the receiver hosts, for watchers on another node. */
  CHANGES(16),
  /** Events of a group that the receiver hosts, for subscribers on another node. */
  EVENTS(26),
  /** Some node has had a watcher or subscriber. */
  WATCHED(46),
  /** The sender is still warming up. */
  WARMING(17),
  /** The sender's disk is slow, or has stalled. */
  SLOW_DISK(40),
  /** Whether the receiver has lately had a report from a node that seems dead. */
  HEARD(41),
  /** The progress of the sender's snapshot transfers, and those it retains no log for. */
  COPY_REPORT(24),
  /** The sizes of the receiver's replicas, and its atomic requests across some cuts. */
  USAGE(33),
  /** The receiver is to store its counts of atomic requests in the split guard now. */
  GUARD_FLUSH(35),
  /** Whether the receiver keeps history. */
  KEEPS_HISTORY(45),
  /** The sizes of limited databases in the groups that the sender leads, and its recent reads. */
  DATABASE_USAGE(109),
  /** The recent metrics that the receiver keeps. */
  SAMPLES(30),
  /** Whether the receiver's clients still use some old passwords. */
  PASSWORD_USE(119),
  /** The costliest users, databases and keys among the receiver's latest requests. */
  TOP(123),
  /** The waits of blocked clients for a group's leader, and its wakes. */
  WAITS(20),
  /** What the receiver's wall clock says. */
  WALL_CLOCK(18),
  /** How far the time of a group that the receiver leads lags, or a step over that lag. */
  GROUP_TIME(19),
  /** A step in reading the receiver's replicas for {@code SYNC}. */
  BACKUP_VIEWS(37),
  /** The sender's ports for Redis clients, its state, and the master that its Sentinel names. */
  SENTINEL_HELLO(34);

  private final int tag;

  PeerMessageKind(int tag) {
    this.tag = tag;
  }

  /** The tag on the wire. */
  public int tag() {
    return tag;
  }
}
