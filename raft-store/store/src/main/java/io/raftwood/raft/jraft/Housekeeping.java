package io.raftwood.raft.jraft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.ReplicaStatus;
import io.raftwood.raft.apply.ReplicaState;
import io.raftwood.raft.jraft.snapshot.LogRetention;
import io.raftwood.raft.jraft.snapshot.SnapshotTaker;
import io.raftwood.raft.jraft.snapshot.SnapshotTaker.Cleanup;
import io.raftwood.raft.machine.Housekeeper;
import io.raftwood.raft.queue.PurgePacer;
import io.raftwood.storage.TabletClosedException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A replica's periodic maintenance: the leader proposes what the state asks for (purges), and every
 * replica takes snapshots, flushes its tablet, and frees what deletes have left.
 */
final class Housekeeping {
  private static final Logger LOG = LoggerFactory.getLogger(Housekeeping.class);
  private static final int STAGGER_STEPS = 16;

  /** Longer than clients wait, so that no queue of theirs outlasts a housekeeper's command. */
  private static final Duration PROPOSAL_TIME = Duration.ofMinutes(1);

  /** The pause between two snapshots that are only taken to compact the log. */
  private static final Duration FREEING_PAUSE = Duration.ofSeconds(5);

  /** The flush interval when disk space is short, so that deletes free it soon. */
  private static final Duration SCARCE_FLUSH = Duration.ofSeconds(30);

  /** When disk space is short, the log size that triggers a snapshot is divided by this. */
  private static final int SHORT_LOG_SHARE = 8;

  private final ReplicaSpec spec;
  private final JRaftGroupSettings settings;
  private final ReplicaState state;
  private final ReplicaRole role;
  private final SnapshotTaker snapshots;
  private final LogRetention retention;
  private final PurgePacer pacer;
  private final Housekeepers keepers;
  private CompletableFuture<Committed> raise = CompletableFuture.completedFuture(null);
  private boolean begun;
  private boolean postponed;
  private long snapshotNanos;
  private long flushNanos;
  private DiskSpace spaceSeen = DiskSpace.AMPLE;

  /** The log up to this index has piled up while snapshots were postponed. */
  private long backlogIndex = -1;

  Housekeeping(
      ReplicaSpec spec,
      JRaftGroupSettings settings,
      ReplicaState state,
      ReplicaRole role,
      ReplicaSnapshots snapshots,
      ContainedExceptions contained,
      PurgePacer pacer) {
    this.pacer = pacer;
    this.spec = spec;
    this.settings = settings;
    this.state = state;
    this.role = role;
    this.snapshots = snapshots.taker();
    retention = snapshots.retention();
    // An audit may never end, and its log must not fill the disk.
    this.snapshots.holdWhile(() -> contained.isInDoubt() && !scarce());
    keepers =
        new Housekeepers(
            spec.housekeepers().stream().filter(keeper -> !keeper.isBulk()).toList(),
            contained,
            state.disk(),
            System::nanoTime);
    long now = System.nanoTime();
    flushNanos = now;
    // The replicas of a node must not all take their snapshots at the same moment.
    int stagger = Math.floorMod(spec.group().hashCode(), STAGGER_STEPS);
    snapshotNanos = now - settings.snapshotInterval().toNanos() / STAGGER_STEPS / 2 * stagger;
  }

  ContainedExceptions contained() {
    return keepers.contained();
  }

  /** One round, on the ticker; does not block. */
  void run(JRaftGroup group) {
    if (role.leaderTerm() >= 0) {
      lead(group);
    }
    long now = System.nanoTime();
    if (!begun) {
      begun = true;
      double turn = turn(spec.self(), group.status().voters());
      snapshotNanos -= (long) (turn * settings.snapshotInterval().toNanos() / 2);
      role.bytesSinceSnapshot().addAndGet((long) (turn * settings.snapshotLogBytes()));
    }
    boolean flushDue = now - flushNanos >= flushInterval().toNanos();
    if (postponed && role.bytesSinceSnapshot().get() >= settings.snapshotLogBytes()) {
      backlogIndex = state.applied().index();
    }
    postponed = snapshots.isHeld() || !retention.isIdle() && retention.postponesSnapshots();
    if (!postponed) {
      group.snapshots().reclaims().run(sparesDisk(group), group::freeSpace);
      if (tookSnapshot(group, now, flushDue)) {
        return;
      }
    }
    if (flushDue) {
      flushNanos = now;
      snapshots.flush(workLimit());
    }
  }

  private void lead(JRaftGroup group) {
    if (!LevelFloor.isReached(state.level())) {
      if (raise.isDone()) {
        raise = group.propose(LevelFloor.RAISE, Deadline.after(PROPOSAL_TIME));
      }
      return;
    }
    int epoch = state.ownership().epoch();
    try {
      keepers.propose(
          state.tablet(),
          role.clock().stamp(),
          (keeper, command) -> propose(group, keeper, command.routedBy(epoch)));
    } catch (TabletClosedException e) {
      // A snapshot is being installed, so this replica leads no longer.
    }
  }

  private CompletableFuture<Committed> propose(
      JRaftGroup group, Housekeeper keeper, Command command) {
    return pacer.propose(
        command,
        next -> group.propose(next, Deadline.after(PROPOSAL_TIME)),
        done -> done.result().equals(Committed.UNDONE) ? 0 : keeper.purgedOfBacklog(done.result()));
  }

  /** Begins a snapshot if one is due. */
  private boolean tookSnapshot(JRaftGroup group, long now, boolean flushDue) {
    if (snapshotDue(group, now) || flushDue && spec.space().here().get() == DiskSpace.FULL) {
      // A snapshot at the last one's index stores nothing, but compacts the log before it.
      snapshotNanos = now;
      flushNanos = now;
      long bytes = role.bytesSinceSnapshot().getAndSet(0);
      boolean canWait =
          bytes < settings.snapshotLogBytes()
              && !wantsCompaction(group.snapshots().firstLogIndex());
      snapshots.takeAtOnce(workLimit(), () -> canWait && putsOff(group, bytes), this::logFailure);
      return true;
    }
    return false;
  }

  /** If a snapshot is put off, its {@code bytes} of log count towards the next one. */
  private boolean putsOff(JRaftGroup group, long bytes) {
    boolean spares = sparesDisk(group);
    role.bytesSinceSnapshot().addAndGet(spares ? bytes : 0);
    return spares;
  }

  /** Apply waits for a snapshot's checkpoint, so a slow disk gets only those that cannot wait. */
  private boolean sparesDisk(JRaftGroup group) {
    return group.node().hasSlowDisk() && !scarce();
  }

  private boolean scarce() {
    return spec.space().here().get().atMost(DiskSpace.SHORT);
  }

  private Cleanup workLimit() {
    return scarce() ? Cleanup.THOROUGH : Cleanup.USUAL;
  }

  private Duration flushInterval() {
    Duration usual = settings.flushInterval();
    return scarce() && usual.compareTo(SCARCE_FLUSH) > 0 ? SCARCE_FLUSH : usual;
  }

  /**
   * The fraction (0 to 1) by which a replica's first snapshot is brought forward. Replicas have
   * equal logs, so they would otherwise all load their disks with snapshots at once.
   */
  static double turn(PeerId self, List<PeerId> voters) {
    List<PeerId> ordered = voters.stream().sorted(Comparator.comparing(PeerId::toString)).toList();
    return Math.max(0, ordered.indexOf(self)) / (double) Math.max(1, ordered.size());
  }

  /**
   * Whether a snapshot is due. JRaft's own timer is off, because it ignores bytes. A snapshot frees
   * the log before it and the previous snapshot's files, so one is taken as soon as disk space gets
   * short, and more often from then on.
   */
  private boolean snapshotDue(JRaftGroup group, long now) {
    DiskSpace space = spec.space().here().get();
    boolean less = space != spaceSeen && space.atMost(spaceSeen);
    boolean scarce = space.atMost(DiskSpace.SHORT);
    spaceSeen = space;
    if (space == DiskSpace.EXHAUSTED) {
      return false; // it would take the last bytes, and a snapshot that fails ends the node
    }
    long bytesMax = settings.snapshotLogBytes() / (scarce ? SHORT_LOG_SHARE : 1);
    if (role.bytesSinceSnapshot().get() >= bytesMax) {
      return true;
    }
    if (wantsCompaction(group.snapshots().firstLogIndex())) {
      return now - snapshotNanos >= FREEING_PAUSE.toNanos();
    }
    if (!less && now - snapshotNanos < settings.snapshotInterval().toNanos()) {
      return false; // ten times a second: the status, which takes JRaft's lock, can wait
    }
    ReplicaStatus status = group.status();
    int margin = scarce ? 1 : settings.snapshotLogMargin();
    return status.appliedIndex() - status.snapshotIndex() >= margin;
  }

  /** JRaft compacts the log only at the second snapshot, which an idle group would not take. */
  private boolean wantsCompaction(long firstIndex) {
    return contained().wantsCompaction(firstIndex)
        || (firstIndex <= backlogIndex && retention.followers() == 0);
  }

  private void logFailure(Status status) {
    if (!status.isOk() && status.getRaftError() != RaftError.EBUSY) {
      LOG.warn("{}: no snapshot: {}", spec.group(), status);
    }
  }
}
