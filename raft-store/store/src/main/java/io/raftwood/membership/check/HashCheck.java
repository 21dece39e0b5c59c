package io.raftwood.membership.check;

import io.raftwood.admin.GroupCheck;
import io.raftwood.admin.GroupCheck.ReplicaHash;
import io.raftwood.admin.JobProgress;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.concurrent.Futures;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.OutcomeUnknownException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares the replicas of every group by the hashes that they take at one barrier; implements
 * {@link io.raftwood.admin.ClusterAdmin#check}. Thread-safe; does not block.
 */
public final class HashCheck {
  private static final String SKIPPED = "retry: the replica went past the barrier by a snapshot";
  private static final String UNREACHABLE = "unreachable";
  private static final int BARRIERS_MAX = 3;
  private static final int FAILED_POLLS_MAX = 3;
  private static final Duration ASK_AGAIN = Duration.ofMillis(50);
  private static final Duration BARRIER_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration ASK_TIMEOUT = Duration.ofSeconds(2);

  /** Short, so that an unrelated request does not get the result of an old barrier. */
  private static final Duration RESUME_WITHIN = Duration.ofSeconds(10);

  private final ClusterDirectory directory;
  private final Predicate<String> turnedOff;
  private final BarrierPort barriers;
  private final PeerTransport transport;
  private final ScheduledExecutorService scheduler;
  private final LongSupplier ids;
  private final AtomicReference<TimedOut> timedOut = new AtomicReference<>();

  /** A check that reached its deadline while a replica was hashing. */
  private record TimedOut(Map<String, StateHashRequest> requests, Deadline expires) {}

  /** One call's state. */
  private static final class Run {
    private final JobProgress progress;
    private final Map<String, StateHashRequest> requests = new ConcurrentHashMap<>();
    private volatile boolean stillHashing;

    Run(JobProgress progress) {
      this.progress = progress;
    }
  }

  /**
   * Checks the cluster of {@code directory}.
   *
   * @param turnedOff whether a group of the map is not meant to run, and so is left out
   * @param ids barrier ids, each different from all others of all nodes: random ones
   */
  public HashCheck(
      ClusterDirectory directory,
      Predicate<String> turnedOff,
      BarrierPort barriers,
      PeerTransport transport,
      ScheduledExecutorService scheduler,
      LongSupplier ids) {
    this.directory = directory;
    this.turnedOff = turnedOff;
    this.barriers = barriers;
    this.transport = transport;
    this.scheduler = scheduler;
    this.ids = ids;
  }

  /**
   * Checks all groups. A replica that cannot be reached, or that {@code progress} gives up, is
   * reported without hash. Fails with a {@link io.raftwood.raft.failure.ReplicationException} when
   * a group takes no barrier.
   *
   * <p>A check with a deadline resumes one that has just timed out while hashing. With new barriers
   * no retry could ever finish a large group.
   */
  public CompletableFuture<List<GroupCheck>> check(JobProgress progress) {
    Optional<ClusterMap> map = directory.map();
    if (map.isEmpty()) {
      return CompletableFuture.failedFuture(
          new GroupUnavailableException("this node knows no cluster map yet"));
    }
    Run run = new Run(progress);
    TimedOut earlier = progress.isOpenEnded() ? null : timedOut.getAndSet(null);
    if (earlier != null && !earlier.expires.passed()) {
      run.requests.putAll(earlier.requests);
    }
    CompletableFuture<List<GroupCheck>> all = CompletableFuture.completedFuture(List.of());
    CompletableFuture<List<GroupCheck>> firstFailure = new CompletableFuture<>();
    for (GroupRecord group : map.get().begunGroups()) {
      if (turnedOff.test(group.name())) {
        continue;
      }
      // All at once: one slow replica must not use up the other groups' time.
      CompletableFuture<GroupCheck> one = check(map.get(), group, run, 1);
      var unused =
          one.exceptionally(failure -> {
            firstFailure.completeExceptionally(failure);
            return null;
          });
      all = all.thenCombine(one, HashCheck::append);
    }
    return all.applyToEither(
        firstFailure,
        checks -> {
          if (run.stillHashing && !progress.isOpenEnded()) {
            timedOut.set(new TimedOut(run.requests, Deadline.after(RESUME_WITHIN)));
          }
          return checks;
        });
  }

  /** Has every replica of {@code group} compare itself with the others when it gets there. */
  public CompletableFuture<Long> requestAudit(String group, Deadline deadline) {
    return barriers.barrier(group, KernelCommand.Barrier.AUDIT.id(), deadline);
  }

  /** Like {@link #check(JobProgress)}, for one group of {@code map}. */
  public CompletableFuture<GroupCheck> check(
      ClusterMap map, GroupRecord group, JobProgress progress) {
    return check(map, group, new Run(progress), 1);
  }

  private CompletableFuture<GroupCheck> check(
      ClusterMap map, GroupRecord group, Run run, int attempt) {
    JobProgress progress = run.progress;
    return Optional.ofNullable(run.requests.get(group.name()))
        .filter(resumed -> attempt == 1)
        .map(CompletableFuture::completedFuture)
        .orElseGet(() -> barrier(group.name(), progress))
        .thenCompose(request -> hashes(map, group, request, run))
        .thenCompose(check -> {
          boolean again =
              check.replicas().stream().anyMatch(HashCheck::skipped)
                  && attempt < BARRIERS_MAX
                  && !progress.nextDeadline().passed()
                  && !progress.isCancelled();
          return again
              ? check(map, group, run, attempt + 1)
              : CompletableFuture.completedFuture(check);
        });
  }

  private CompletableFuture<StateHashRequest> barrier(String group, JobProgress progress) {
    Deadline deadline =
        progress.isOpenEnded() ? Deadline.after(BARRIER_TIMEOUT) : progress.nextDeadline();
    return barrier(group, deadline, 1);
  }

  /** A leader change leaves a barrier's outcome unknown. It changes no data, so another is safe. */
  private CompletableFuture<StateHashRequest> barrier(
      String group, Deadline deadline, int attempt) {
    long id = ids.getAsLong();
    return barriers
        .barrier(group, id, deadline)
        .thenApply(index -> new StateHashRequest(group, id, index))
        .exceptionallyCompose(failure ->
            Futures.cause(failure) instanceof OutcomeUnknownException
                    && attempt < BARRIERS_MAX
                    && !deadline.passed()
                ? barrier(group, deadline, attempt + 1)
                : CompletableFuture.failedFuture(failure));
  }

  private CompletableFuture<GroupCheck> hashes(
      ClusterMap map, GroupRecord group, StateHashRequest request, Run run) {
    run.requests.put(group.name(), request);
    CompletableFuture<List<ReplicaHash>> all = CompletableFuture.completedFuture(List.of());
    List<NodeRecord> nodes =
        Stream.concat(group.voters().stream(), group.learners().stream())
            .filter(name -> map.peerOf(group.name(), name).isPresent())
            .map(map::node)
            .flatMap(Optional::stream)
            .toList();
    for (NodeRecord node : nodes) {
      // Started here, for all nodes at once; only gathered one after the other.
      Poll poll = new Poll(node, request, run);
      poll.send();
      all =
          all.thenCombine(
              node.isStandby() ? poll.done.thenApply(ReplicaHash::ofStandby) : poll.done,
              HashCheck::append);
    }
    return all.thenApply(replicas ->
        new GroupCheck(
            group.name(),
            request.index(),
            replicas.stream().filter(replica -> !isHealedAway(map, replica)).toList()));
  }

  /** A healed node stays in the meta group as long as it is a member, but nothing depends on it. */
  private static boolean isHealedAway(ClusterMap map, ReplicaHash replica) {
    return replica.detail().equals(UNREACHABLE)
        && map.healing().lastOf(replica.node()).isPresent()
        && map.dataGroups().stream().noneMatch(group -> group.hostedBy(replica.node()));
  }

  /** Polls one replica for its hash, one request at a time. */
  private final class Poll {
    private final NodeRecord node;
    private final StateHashRequest request;
    private final Run run;
    private final JobProgress progress;
    private final CompletableFuture<ReplicaHash> done = new CompletableFuture<>();
    private Deadline deadline;
    private long bytes;
    private int failures;

    Poll(NodeRecord node, StateHashRequest request, Run run) {
      this.node = node;
      this.request = request;
      this.run = run;
      progress = run.progress;
      deadline = progress.nextDeadline();
    }

    void send() {
      progress.update(request.group(), node.name(), bytes);
      var unused =
          transport
              .call(node.raft(), PeerMessageKind.STATE_HASH, request.encode(), ASK_TIMEOUT)
              .thenApply(StateHashReply::decode)
              .whenComplete(this::received);
    }

    private void received(StateHashReply reply, Throwable failure) {
      if (failure != null) {
        // A busy node may miss a request, and lost replies must not undo minutes of hashing.
        failures++;
        retryOr(UNREACHABLE, failures < FAILED_POLLS_MAX || (progress.isOpenEnded() && bytes > 0));
      } else if (reply.state() != StateHashReply.State.PENDING) {
        finish(result(node, reply));
      } else {
        if (reply.count() > bytes) {
          bytes = reply.count();
          deadline = progress.nextDeadline();
        }
        retryOr("retry: not hashed before the deadline", true);
      }
    }

    private void retryOr(String detail, boolean worthIt) {
      if (!worthIt || deadline.passed() || progress.isCancelled()) {
        if (worthIt && bytes > 0) {
          run.stillHashing = true;
        }
        finish(without(node, detail));
      } else {
        var unused = scheduler.schedule(this::send, ASK_AGAIN.toMillis(), TimeUnit.MILLISECONDS);
      }
    }

    private void finish(ReplicaHash hash) {
      progress.finish(request.group(), node.name());
      done.complete(hash);
    }
  }

  private static ReplicaHash result(NodeRecord node, StateHashReply reply) {
    switch (reply.state()) {
      case HASHED:
        return new ReplicaHash(node.name(), Optional.of(reply.hash()), reply.count(), "");
      case NOT_HOSTED:
        return without(node, "retry: the replica does not run yet");
      default:
        return without(node, SKIPPED);
    }
  }

  private static boolean skipped(ReplicaHash replica) {
    return replica.detail().equals(SKIPPED);
  }

  private static ReplicaHash without(NodeRecord node, String detail) {
    return new ReplicaHash(node.name(), Optional.empty(), 0, detail);
  }

  private static <T> List<T> append(List<T> list, T item) {
    List<T> longer = new ArrayList<>(list);
    longer.add(item);
    return List.copyOf(longer);
  }
}
