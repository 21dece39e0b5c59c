package io.raftwood.membership.check;

import io.raftwood.admin.JobProgress;
import io.raftwood.admin.SnapshotReport;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.placement.MembershipStepReply;
import io.raftwood.peer.LongCall;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.GroupControl;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Has replicas on any node take snapshots. Thread-safe; nothing blocks. */
public final class SnapshotRequests {
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final ClusterDirectory directory;
  private final Predicate<String> turnedOff;
  private final PeerTransport transport;

  /** A group that is {@code turnedOff} is left out unless it is named. */
  public SnapshotRequests(
      ClusterDirectory directory, Predicate<String> turnedOff, PeerTransport transport) {
    this.directory = directory;
    this.turnedOff = turnedOff;
    this.transport = transport;
  }

  /** Requests a snapshot from every replica of {@code group}, or of all groups; never fails. */
  public CompletableFuture<List<SnapshotReport>> take(
      Optional<String> group, JobProgress progress) {
    return take(group, directory.nodes(), progress);
  }

  /** The same on {@code nodes} only. */
  public CompletableFuture<List<SnapshotReport>> take(
      Optional<String> group, List<NodeRecord> nodes, JobProgress progress) {
    List<CompletableFuture<SnapshotReport>> replies = new ArrayList<>();
    for (GroupRecord record : directory.map().map(ClusterMap::begunGroups).orElse(List.of())) {
      if (group.map(record.name()::equals).orElseGet(() -> !turnedOff.test(record.name()))) {
        for (NodeRecord node : nodes) {
          if (node.registered() && record.hostedBy(node.name())) {
            replies.add(take(record.name(), node, progress));
          }
        }
      }
    }
    return CompletableFuture.allOf(replies.toArray(new CompletableFuture<?>[0]))
        .thenApply(done -> replies.stream().map(CompletableFuture::join).toList());
  }

  private CompletableFuture<SnapshotReport> take(
      String group, NodeRecord node, JobProgress progress) {
    progress.update(group, node.name(), 0);
    return takeWhenFree(group, node, progress, progress.nextDeadline())
        .whenComplete((report, failure) -> progress.finish(group, node.name()));
  }

  private CompletableFuture<SnapshotReport> takeWhenFree(
      String group, NodeRecord node, JobProgress progress, Deadline deadline) {
    Executor later = CompletableFuture.delayedExecutor(PAUSE.toMillis(), TimeUnit.MILLISECONDS);
    return ask(group, node, progress)
        .thenCompose(report -> {
          CompletableFuture<SnapshotReport> last = CompletableFuture.completedFuture(report);
          boolean again =
              report.detail().contains(GroupControl.BUSY)
                  && progress.isOpenEnded()
                  && !deadline.passed()
                  && !progress.isCancelled();
          return again
              ? last.thenComposeAsync(busy -> takeWhenFree(group, node, progress, deadline), later)
              : last;
        });
  }

  private CompletableFuture<SnapshotReport> ask(
      String group, NodeRecord node, JobProgress progress) {
    Bytes request = new SnapshotRequest(directory.map().orElseThrow().clusterId(), group).encode();
    // Every build replies to this at once, and it changes nothing.
    Bytes probe = new StateHashRequest(group, 0, 0).encode();
    Duration patience = Duration.ofMillis(progress.nextDeadline().remainingMillis());
    return LongCall.await(
            transport.call(node.raft(), PeerMessageKind.TAKE_SNAPSHOT, request, LongCall.TIMEOUT),
            () -> transport.call(node.raft(), PeerMessageKind.STATE_HASH, probe, patience),
            PAUSE)
        .thenApply(MembershipStepReply::decode)
        .thenApply(reply -> new SnapshotReport(group, node.name(), reply.done(), reply.detail()))
        .exceptionally(failure ->
            new SnapshotReport(group, node.name(), false, "no answer: " + failure.getMessage()));
  }
}
