package io.raftwood.raft.jraft;

import com.alipay.sofa.jraft.entity.PeerId;
import io.raftwood.raft.Durations;
import io.raftwood.raft.apply.ReplicaState;
import io.raftwood.raft.jraft.history.ReplicaHistory;
import io.raftwood.raft.jraft.log.DurableLogStorage;
import io.raftwood.raft.jraft.request.AppendThreads;
import io.raftwood.raft.jraft.request.ElectionGuard;
import io.raftwood.raft.jraft.snapshot.ChecksummedSnapshots;
import io.raftwood.raft.jraft.snapshot.IncomingSnapshot;
import io.raftwood.raft.jraft.snapshot.SnapshotFiles;
import io.raftwood.raft.jraft.snapshot.SnapshotTaker;
import io.raftwood.raft.queue.LeaderLease;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running JRaft node: started guarded, stopped completely. */
final class JRaftNodeHandle {
  private static final Logger LOG = LoggerFactory.getLogger(JRaftNodeHandle.class);
  private static final int CLUSTER_ID_DIGITS = 16;

  private final ElectionGuard guard;
  private final AppendThreads appendThreads;
  private final String key;
  private final ReplicaNode node;
  private final DurableLogStorage log;
  private final ChecksummedSnapshots snapshots;
  private final SnapshotTaker snapshotTaker;
  private final IncomingSnapshot incoming;
  private final Optional<ReplicaHistory> history;
  private final Filling filling;
  private volatile long snapshotIndex;

  /** What has to be connected before the first entry is written or applied. */
  record Hooks(NodeOptionsFactory.LogListener log, ContainedExceptions contained) {}

  private JRaftNodeHandle(
      JRaftRuntime runtime,
      ReplicaSpec spec,
      JRaftGroupSettings settings,
      ReplicaState state,
      ReplicaRole role,
      LeaderLease lease,
      Hooks hooks) {
    snapshotIndex = spec.directory().lastSnapshotIndex();
    boolean hasPast = spec.directory().exists();
    createDirectory(spec);
    filling = new Filling(spec.directory(), state.applied().index(), runtime.background());
    PeerId self = Peers.toJRaft(spec.self());
    String groupId = groupId(spec);
    guard = runtime.guard();
    key = ElectionGuard.key(groupId, self.toString());
    guard.register(key, lease, settings.electionTimeout().toNanos(), hasPast);
    appendThreads = runtime.appendThreads();
    appendThreads.start(key);
    incoming =
        new IncomingSnapshot(runtime.snapshots().limiter(), settings.snapshots().bytesPerSecond());
    SnapshotTaker.Threads threads = runtime.files().of(spec.tablets());
    SnapshotFiles files =
        new SnapshotFiles(
            spec.group(),
            spec.directory()::lastSnapshot,
            incoming,
            threads.files(),
            index -> snapshotIndex = index,
            damage -> spec.faults().fault(spec.group() + ": its tablet is damaged", damage));
    node = new ReplicaNode(groupId, self, role.time()::settled);
    NodeOptionsFactory factory = new NodeOptionsFactory(node, runtime, incoming, hooks.log);
    history = openHistory(spec, state, files, factory, hooks.contained);
    node.start(
        factory.options(
            spec,
            settings,
            new GroupStateMachine(spec, state, files, role, node::announce, factory::load),
            runtime.servesCli()),
        factory::load,
        runtime);
    log = factory.log();
    snapshots = factory.snapshots();
    snapshotTaker =
        new SnapshotTaker(
            spec.group(),
            state::tablet,
            spec.directory()::lastSnapshotBytes,
            node::snapshot,
            spec.faults(),
            threads);
  }

  static JRaftNodeHandle start(
      JRaftRuntime runtime,
      ReplicaSpec spec,
      JRaftGroupSettings settings,
      ReplicaState state,
      ReplicaRole role,
      LeaderLease lease,
      Hooks hooks) {
    return new JRaftNodeHandle(runtime, spec, settings, state, role, lease, hooks);
  }

  /** The group's name on the wire: replicas of another cluster do not find it. */
  static String groupId(ReplicaSpec spec) {
    String digits = spec.clusterId();
    return spec.group() + "-" + digits.substring(0, Math.min(CLUSTER_ID_DIGITS, digits.length()));
  }

  private static Optional<ReplicaHistory> openHistory(
      ReplicaSpec spec,
      ReplicaState state,
      SnapshotFiles files,
      NodeOptionsFactory factory,
      ContainedExceptions contained) {
    ReplicaDirectory directory = spec.directory();
    Optional<ReplicaHistory> opened =
        ReplicaHistory.open(directory.history(), directory.keepsHistory(), spec.clusterId(), state);
    opened.ifPresent(history -> {
      files.reportTo(history);
      factory.onLogCreated(history::attach);
      contained.onSuspect(history::endBefore);
    });
    return opened;
  }

  Optional<ReplicaHistory> history() {
    return history;
  }

  ReplicaNode node() {
    return node;
  }

  Filling filling() {
    return filling;
  }

  long firstLogIndex() {
    return log.getFirstLogIndex();
  }

  /** See {@link io.raftwood.storage.log.SegmentedLog#lastBeyond}. */
  long lastLogIndexBeyond(long bytes) {
    return log.segments().lastBeyond(bytes);
  }

  /** The last log index on stable storage. */
  long durableIndex() {
    return log.durableIndex();
  }

  /** How long appending to the log took, the sync included. */
  Durations logSyncs() {
    return log.syncs();
  }

  ChecksummedSnapshots snapshots() {
    return snapshots;
  }

  SnapshotTaker snapshotTaker() {
    return snapshotTaker;
  }

  IncomingSnapshot incoming() {
    return incoming;
  }

  long snapshotIndex() {
    return snapshotIndex;
  }

  void stop() {
    node.shutdown();
    try {
      node.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      LOG.warn("{}: interrupted while it stopped", key);
    }
    appendThreads.stop(key);
    history.ifPresent(ReplicaHistory::close);
    // Unregistered last: the node can vote until it has stopped.
    guard.unregister(key);
  }

  private static void createDirectory(ReplicaSpec spec) {
    try {
      Files.createDirectories(spec.directory().path());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create " + spec.directory().path(), e);
    }
  }
}
