package io.raftwood.raft.jraft;

import com.alipay.sofa.jraft.StateMachine;
import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.ProposalSettings;
import io.raftwood.raft.TestFault;
import io.raftwood.raft.jraft.log.ChecksummedVote;
import io.raftwood.raft.jraft.log.DurableLogStorage;
import io.raftwood.raft.jraft.patch.AppendLimits;
import io.raftwood.raft.jraft.patch.LargeEntries;
import io.raftwood.raft.jraft.patch.PatchedLog;
import io.raftwood.raft.jraft.snapshot.ChecksummedSnapshots;
import io.raftwood.raft.jraft.snapshot.IncomingSnapshot;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** JRaft's options: a synced log, bounded memory, timers that all groups of the node share. */
final class NodeOptionsFactory {
  /** Within an election timeout. */
  private static final int HEARTBEATS = 10;

  private static final int RESTING_HEARTBEATS = 4;

  private static final int DISRUPTOR_SLOTS = 1024;
  private static final long LOG_BYTES_IN_MEMORY = 64L << 20;

  /** What one sync of the log takes: with less, a leader's slow disk would fall behind sooner. */
  private static final int BYTES_PER_SYNC = 1 << 20;

  private static final int READ_INDEX_LAG_MAX = 10_000;

  /** One for each entry in flight; {@link AppendLimits} bounds their bytes. */
  static final int INFLIGHT_APPENDS = ProposalSettings.ENTRIES_IN_FLIGHT_MAX;

  /**
   * A copy takes as long as the group's size and the rate make it, so it has no time limit. Each
   * piece has one, and a follower that is gone is noticed by its connection.
   */
  private static final int INSTALL_MILLIS = Integer.MAX_VALUE;

  private final NodeImpl node;
  private final JRaftRuntime runtime;
  private final IncomingSnapshot incoming;
  private final LogListener listener;
  private final AtomicReference<DurableLogStorage> log = new AtomicReference<>();
  private volatile PatchedLog mended;
  private Consumer<DurableLogStorage> onLogCreated = storage -> {};
  private final AtomicReference<ChecksummedSnapshots> snapshots = new AtomicReference<>();

  /** Is told of each write of the log, on the log's thread. */
  @FunctionalInterface
  interface LogListener {
    void written(long lastIndex, int largeEntries);
  }

  /** For {@code node}, which has not been started. */
  NodeOptionsFactory(
      NodeImpl node, JRaftRuntime runtime, IncomingSnapshot incoming, LogListener listener) {
    this.node = node;
    this.runtime = runtime;
    this.incoming = incoming;
    this.listener = listener;
  }

  /** The log storage that JRaft opened with these options; after the node was started. */
  DurableLogStorage log() {
    return log.get();
  }

  /** The entry at {@code index} with its data, however large; once the log has been opened. */
  Optional<LogEntry> load(long index) {
    return mended.load(index, log.get()::load);
  }

  /** Hands the log storage to {@code task} before it is opened. */
  void onLogCreated(Consumer<DurableLogStorage> task) {
    onLogCreated = task;
  }

  private void written(List<LogEntry> entries) {
    LogId last = entries.getLast().getId();
    mended.written(last);
    listener.written(last.getIndex(), (int) entries.stream().filter(LargeEntries::isLarge).count());
  }

  /** The storage of snapshots that JRaft opened with these options. */
  ChecksummedSnapshots snapshots() {
    return snapshots.get();
  }

  /** {@code cli}: whether {@code CliService} may ask the node. */
  NodeOptions options(
      ReplicaSpec spec, JRaftGroupSettings settings, StateMachine machine, boolean cli) {
    NodeOptions options = new SecuredOptions(runtime.tls());
    options.setFsm(machine);
    options.setInitialConf(
        Peers.configuration(spec.founders().voters(), spec.founders().learners()));
    options.setLogUri(spec.directory().log().toString());
    options.setRaftMetaUri(spec.directory().meta().toString());
    options.setSnapshotUri(spec.directory().snapshot().toString());
    options.setElectionTimeoutMs((int) settings.electionTimeout().toMillis());
    options.setSnapshotIntervalSecs(0); // Housekeeping decides
    options.setSnapshotLogIndexMargin(0);
    options.setRpcInstallSnapshotTimeout(INSTALL_MILLIS);
    options.setCatchupMargin(settings.catchUpMargin());
    options.setDisableCli(!cli);
    options.setEnableMetrics(false);
    options.setServiceFactory(new StorageFactory(spec));
    options.setRaftOptions(raftOptions());
    options
        .getRaftOptions()
        .setElectionHeartbeatFactor(settings.rests() ? RESTING_HEARTBEATS : HEARTBEATS);
    shareTimers(options);
    return options;
  }

  private static void shareTimers(NodeOptions options) {
    options.setSharedTimerPool(true);
    options.setSharedElectionTimer(true);
    options.setSharedVoteTimer(true);
    options.setSharedStepDownTimer(true);
    options.setSharedSnapshotTimer(true);
    options.setTimerPoolSize(2);
    options.setRpcProcessorThreadPoolSize(4);
  }

  /**
   * Log entries are synced. JRaft's own checksum of each entry is off: it took an eighth of a
   * node's CPU, and messages and the log itself have one of what they carry.
   */
  private static RaftOptions raftOptions() {
    RaftOptions options = new AppendLimits();
    options.setSync(!TestFault.LOG_FSYNC_OFF.active());
    options.setOpenStatistics(false);
    options.setEnableLogEntryChecksum(false);
    options.setDisruptorBufferSize(DISRUPTOR_SLOTS);
    options.setMaxLogsInMemoryBytes(LOG_BYTES_IN_MEMORY);
    options.setMaxAppendBufferSize(BYTES_PER_SYNC);
    options.setMaxReadIndexLag(READ_INDEX_LAG_MAX);
    options.setMaxReplicatorInflightMsgs(INFLIGHT_APPENDS);
    return options;
  }

  /** Creates JRaft's storages and keeps references; snapshots and votes get checksums. */
  private final class StorageFactory extends DefaultJRaftServiceFactory {
    private final ReplicaSpec spec;

    StorageFactory(ReplicaSpec spec) {
      this.spec = spec;
    }

    @Override
    public SnapshotStorage createSnapshotStorage(NodeOptions nodeOptions) {
      ChecksummedSnapshots storage =
          new ChecksummedSnapshots(
              nodeOptions.getSnapshotUri(),
              nodeOptions.getRaftOptions(),
              incoming,
              damage ->
                  spec.faults().fault(spec.group() + ": its stored snapshot is damaged", damage));
      snapshots.set(storage);
      return storage;
    }

    @Override
    public RaftMetaStorage createRaftMetaStorage(String uri, RaftOptions raftOptions) {
      mended = PatchedLog.mend(node, log.get().cuts());
      return new ChecksummedVote(
          Path.of(uri),
          damage -> spec.faults().fault(spec.group() + ": its term and vote are damaged", damage));
    }

    @Override
    public LogStorage createLogStorage(String uri, RaftOptions raftOptions) {
      DurableLogStorage storage =
          new DurableLogStorage(
              uri,
              raftOptions,
              damage -> spec.faults().fault(spec.group() + ": its log is damaged", damage),
              () -> spec.space().here().get().atMost(DiskSpace.SHORT));
      storage.serve(NodeOptionsFactory.this::written);
      storage.timeBy(runtime.disk());
      onLogCreated.accept(storage);
      log.set(storage);
      return storage;
    }
  }
}
