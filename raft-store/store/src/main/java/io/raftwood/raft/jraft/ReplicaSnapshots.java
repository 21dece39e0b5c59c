package io.raftwood.raft.jraft;

import com.alipay.sofa.jraft.JRaftUtils;
import com.alipay.sofa.jraft.conf.Configuration;
import io.raftwood.raft.CopyProgress;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.SnapshotSettings;
import io.raftwood.raft.jraft.history.ReplicaHistory;
import io.raftwood.raft.jraft.patch.PatchedLog;
import io.raftwood.raft.jraft.patch.RetainedLog;
import io.raftwood.raft.jraft.snapshot.LogRetention;
import io.raftwood.raft.jraft.snapshot.SnapshotRepair;
import io.raftwood.raft.jraft.snapshot.SnapshotScrub;
import io.raftwood.raft.jraft.snapshot.SnapshotTaker;
import io.raftwood.storage.Tablet;
import io.raftwood.storage.TabletClosedException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A replica's work between snapshots: log retention, reclaims, scrub and repair. No method blocks.
 */
public final class ReplicaSnapshots {
  /** A leader's log has up to this much without any retention. */
  private static final long STANDBY_LOG_BYTES_MIN = 256L << 20;

  private final ReplicaSpec spec;
  private final JRaftNodeHandle handle;
  private final Executor background;
  private final RetainedLog log;
  private final LogRetention retention;
  private final SnapshotScrub scrub;
  private final Supplier<Tablet> tablet;
  private final Reclaims reclaims;
  private final AtomicBoolean compacting = new AtomicBoolean();
  private final AtomicBoolean limiting = new AtomicBoolean();
  private final AtomicBoolean entryWanted = new AtomicBoolean();

  ReplicaSnapshots(
      ReplicaSpec spec,
      SnapshotSettings settings,
      JRaftNodeHandle handle,
      SnapshotRepair repair,
      Supplier<Tablet> tablet,
      Executor background) {
    this.spec = spec;
    this.handle = handle;
    this.background = background;
    this.tablet = tablet;
    reclaims = new Reclaims(spec, tablet, handle.snapshotTaker());
    log = PatchedLog.retained(handle.node());
    retention =
        new LogRetention(
            spec.group(),
            settings.stallTimeout(),
            peer -> spec.nodeName().apply(Peers.fromJRaft(JRaftUtils.getPeerId(peer))).orElse(peer),
            log::retainFrom,
            System::nanoTime);
    scrub =
        new SnapshotScrub(
            handle.snapshots(),
            settings.scrubInterval(),
            repair::scrubFound,
            background,
            System::nanoTime);
    handle.node().reportTo(retention);
    handle.node().addReplicatorStateListener(repair);
  }

  /** One round, on the ticker. */
  void tick() {
    if (!retention.isIdle()) {
      boolean diskShort = spec.space().here().get().atMost(DiskSpace.SHORT);
      List<String> learners =
          handle.node().knownConfiguration().getLearners().stream().map(String::valueOf).toList();
      retention.update(followers(), learners, handle.durableIndex(), diskShort);
      limitStandbys();
    }
    if (log.isCompactionDue() && compacting.compareAndSet(false, true)) {
      background.execute(() -> {
        compacting.set(false);
        log.compact();
      });
    }
    scrub.tick();
    if (tablet.get().awaitsSpace()) {
      reclaims.noteWaiting();
    }
  }

  /** Beyond twice the group's size, a new copy is less to send than the log. */
  private void limitStandbys() {
    ReplicaNode node = handle.node();
    List<String> standbys =
        node.knownConfiguration().getLearners().stream()
            .filter(node::isStandby)
            .map(String::valueOf)
            .toList();
    if (standbys.isEmpty()) {
      retention.limitStandbys(standbys, 0);
    } else if (limiting.compareAndSet(false, true)) {
      background.execute(() -> {
        try {
          long bytes = Math.max(STANDBY_LOG_BYTES_MIN, 2 * tablet.get().figures().diskBytes());
          retention.limitStandbys(standbys, handle.lastLogIndexBeyond(bytes));
        } catch (TabletClosedException _) {
          // The replica has stopped.
        } finally {
          limiting.set(false);
        }
      });
    }
  }

  private List<String> followers() {
    if (!handle.node().isLeader(false)) {
      return List.of();
    }
    Configuration configuration = handle.node().knownConfiguration();
    return Stream.concat(configuration.getPeers().stream(), configuration.getLearners().stream())
        .map(String::valueOf)
        .toList();
  }

  long firstLogIndex() {
    return handle.firstLogIndex();
  }

  SnapshotTaker taker() {
    return handle.snapshotTaker();
  }

  /** The replica's history, if it keeps one. */
  public Optional<ReplicaHistory> history() {
    return handle.history();
  }

  /** Asks for a snapshot, which is taken once no copy or audit postpones it. */
  public void request() {
    reclaims.requestSnapshot();
  }

  Reclaims reclaims() {
    return reclaims;
  }

  Executor background() {
    return background;
  }

  /** Whether a compaction or the trim of this replica waits for disk space, or has just now. */
  public boolean awaitsSpace() {
    return reclaims.awaitsSpace();
  }

  /**
   * Whether this follower of an idle group needs a log entry, once for each need. JRaft takes no
   * second snapshot at one index, and the last one keeps the files that a reclaim has replaced.
   */
  public boolean takeWishForEntry() {
    return entryWanted.getAndSet(false);
  }

  void wishForEntry() {
    entryWanted.set(true);
  }

  LogRetention retention() {
    return retention;
  }

  /** For how many followers this leader retains its log. */
  public long retainedFollowers() {
    return retention.followers();
  }

  /** The followers for which this leader has given up log retention, and why. */
  public Optional<String> alarm() {
    return retention.alarm();
  }

  /** The progress of this replica's snapshot download, if any. */
  public Optional<CopyProgress> progress() {
    return handle.incoming().progress();
  }

  /** Bytes of snapshots that this replica has received since it started. */
  public long receivedBytes() {
    return handle.incoming().receivedBytes();
  }

  /** Bytes that the scrub has read since the replica started. */
  public long scrubbedBytes() {
    return scrub.readBytes();
  }

  void close() {
    scrub.close();
  }
}
