package io.raftwood.membership.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.admin.JobProgress;
import io.raftwood.admin.SnapshotReport;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.fixtures.Formations;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.placement.MembershipStepReply;
import io.raftwood.peer.LongCall;
import io.raftwood.peer.PeerException;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.Deadline;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class SnapshotRequestsTest {
  private static final Bytes TAKEN = new MembershipStepReply(true, "").encode();
  private static final Bytes BUSY =
      new MembershipStepReply(false, "data-0: Is saving another snapshot. (EBUSY)").encode();

  private final JobProgress job = JobProgress.whileAdvancing(Duration.ofMinutes(1));
  private final CompletableFuture<Bytes> snapshot = new CompletableFuture<>();

  @Test
  void aSnapshotIsAwaitedWhileItsNodeAnswersProbes() {
    List<JobProgress.Replica> pending = new CopyOnWriteArrayList<>();
    PeerTransport node =
        (address, kind, request, timeout) -> {
          if (kind == PeerMessageKind.TAKE_SNAPSHOT) {
            assertThat(timeout).isEqualTo(LongCall.TIMEOUT);
            return snapshot;
          }
          pending.addAll(job.pending());
          if (pending.size() == 2) {
            snapshot.complete(TAKEN);
          }
          return CompletableFuture.completedFuture(Bytes.EMPTY);
        };
    assertThat(take(node, job).done()).isTrue();
    assertThat(pending).containsOnly(new JobProgress.Replica("data-0", "n1", 0));
    assertThat(job.pending()).isEmpty();
  }

  @Test
  void aNodeThatFallsSilentIsReported() {
    PeerTransport node =
        (address, kind, request, timeout) ->
            kind == PeerMessageKind.TAKE_SNAPSHOT
                ? snapshot
                : CompletableFuture.failedFuture(new PeerException("no answer in time", true));
    assertThat(take(node, job).detail()).startsWith("no answer");
  }

  @Test
  void onlyAJobWaitsForAnotherSnapshotToEnd() {
    Queue<Bytes> replies = new ArrayDeque<>(List.of(BUSY, BUSY, TAKEN));
    PeerTransport node =
        (address, kind, request, timeout) -> CompletableFuture.completedFuture(replies.remove());
    assertThat(take(node, JobProgress.until(Deadline.after(Duration.ofMinutes(1)))).done())
        .isFalse();
    assertThat(take(node, job).done()).isTrue();
  }

  @Test
  void aGroupThatIsTurnedOffIsAskedOnlyByName() {
    ClusterDirectory directory = new ClusterDirectory();
    directory.offer(InitialPlacement.of(Formations.of(1, 1)));
    SnapshotRequests requests =
        new SnapshotRequests(
            directory,
            "data-0"::equals,
            (address, kind, request, timeout) -> CompletableFuture.completedFuture(TAKEN));
    assertThat(requests.take(Optional.empty(), job).join())
        .extracting(SnapshotReport::group)
        .containsExactly("meta");
    assertThat(requests.take(Optional.of("data-0"), job).join()).hasSize(1);
  }

  private static SnapshotReport take(PeerTransport transport, JobProgress progress) {
    ClusterDirectory directory = new ClusterDirectory();
    directory.offer(InitialPlacement.of(Formations.of(1, 1)));
    return new SnapshotRequests(directory, group -> false, transport)
        .take(Optional.of("data-0"), progress)
        .join()
        .get(0);
  }
}
