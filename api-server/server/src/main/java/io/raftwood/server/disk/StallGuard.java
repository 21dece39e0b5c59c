package io.raftwood.server.disk;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.concurrent.Daemons;
import io.raftwood.concurrent.Ticks;
import io.raftwood.membership.report.SlowDisks;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.membership.report.WarmingNodes;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.DiskWatch;
import io.raftwood.raft.jraft.JRaftRuntime;
import io.raftwood.storage.DiskReads;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether this node's disk has stalled and which nodes are better off, and tells them
 * (decision 46). It has its own thread, since any other may be waiting for that disk.
 */
public final class StallGuard implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StallGuard.class);
  private static final long TICK_MILLIS = 250;
  private static final Duration TELL_TIME = Duration.ofSeconds(1);

  /** From this latency on the other nodes are told. */
  private static final Duration SLOW = Duration.ofSeconds(1);

  /** Leaves time to hear of another disk that has stalled at the same moment. */
  private static final Duration STALL_MIN = Duration.ofSeconds(4);

  /** For so long after a stall the node is not preferred as a leader. */
  private static final Duration PROBATION = Duration.ofMinutes(1);

  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(Daemons.named("stall-guard"));
  private final DiskWatch watch;
  private final DiskReads reads;
  private final Duration limit;
  private final Peers peers;
  private Duration probation = Duration.ZERO;
  private boolean slow;
  private long slowLinks;
  private long tickNanos;

  /**
   * The cluster, of which {@code nodes} includes this node. Nothing of it may block.
   *
   * @param slowLinks how often a leader here has given way because of them
   */
  public record Peers(
      String self,
      Supplier<List<NodeRecord>> nodes,
      StatusBoard board,
      PeerTransport transport,
      LongSupplier slowLinks) {}

  public StallGuard(DiskWatch watch, DiskReads reads, Duration electionTimeout, Peers peers) {
    this.watch = watch;
    this.reads = reads;
    this.peers = peers;
    limit = Collections.max(List.of(STALL_MIN, electionTimeout.multipliedBy(2)));
  }

  public void start() {
    tickNanos = System.nanoTime();
    var unused = Ticks.every(thread, TICK_MILLIS, this::run);
  }

  private void run() {
    long before = tickNanos;
    tickNanos = System.nanoTime();
    try {
      tick(Duration.ofNanos(tickNanos - before));
    } catch (RuntimeException e) {
      LOG.error("cannot check the disk for a stall", e);
    }
  }

  void tick(Duration elapsed) {
    watch.tick(elapsed, limit);
    Duration waited = watch.waiting();
    boolean before = watch.verdict().stalled();
    boolean stalled = waited.compareTo(limit.plus(watch.allowance())) >= 0;
    watch.conclude(new DiskWatch.Verdict(stalled, stalled ? sounder(waited) : Set.of()));
    if (waited.compareTo(SLOW) >= 0) {
      // No more I/O threads may be lost to reads.
      reads.assumeSlow();
    } else {
      reads.tick(elapsed);
    }
    long slowLinksBefore = slowLinks;
    slowLinks = peers.slowLinks().getAsLong();
    if (slowLinks > slowLinksBefore) {
      probation = JRaftRuntime.LINK_PROBATION;
    }
    probation =
        Collections.max(List.of(probation.minus(elapsed), stalled ? PROBATION : Duration.ZERO));
    tell(stalled ? waited : Duration.ZERO);
    if (stalled && !before) {
      LOG.error(
          "DISK STALLED: a write has waited for {} s; see docs/operations/runbook.md,"
              + " RaftwoodDiskStalled",
          waited.toSeconds());
    } else if (before && !stalled) {
      LOG.info("disk: the stall has ended");
    }
  }

  private Set<NodeAddress> sounder(Duration waited) {
    StatusBoard board = peers.board();
    List<NodeRecord> others =
        peers.nodes().get().stream().filter(node -> !node.name().equals(peers.self())).toList();
    List<NodeRecord> up =
        others.stream()
            .filter(node -> board.report(node.name(), StatusBoard.FRESH).isPresent())
            .toList();
    // If no report arrives, the threads that take them may be waiting for this disk.
    return (up.isEmpty() ? others : up)
        .stream()
            .filter(node -> board.disks().isSounder(node.name(), waited))
            .map(NodeRecord::raft)
            .collect(Collectors.toUnmodifiableSet());
  }

  private void tell(Duration stall) {
    boolean wasSlow = slow;
    slow = watch.latency().compareTo(SLOW) >= 0;
    if (slow || wasSlow) {
      Bytes report =
          new SlowDisks.Report(peers.self(), watch.latency().toMillis(), stall.toMillis()).encode();
      for (NodeRecord node : peers.nodes().get()) {
        var unused =
            peers.transport().call(node.raft(), PeerMessageKind.SLOW_DISK, report, TELL_TIME);
      }
    }
    if (probation.compareTo(Duration.ZERO) > 0) {
      WarmingNodes.tell(peers.self(), peers.nodes().get(), peers.transport(), TELL_TIME);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
