package io.raftwood.server.replica;

import io.raftwood.membership.report.StatusBoard;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.ReplicaStatus.Role;
import io.raftwood.raft.jraft.JRaftGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leadership transfer before a planned stop: each group led here goes to another voter, so that
 * clients see a pause of milliseconds instead of an election timeout. For one thread.
 */
public final class LeadershipHandover {
  private static final Logger LOG = LoggerFactory.getLogger(LeadershipHandover.class);
  private static final Duration LIMIT = Duration.ofSeconds(5);

  /** Short enough for the stop to end in time; a warm-up mostly takes less. */
  private static final Duration SUCCESSOR_LIMIT = Duration.ofSeconds(10);

  /** How long a successor may take to be fit before the log says what the node waits for. */
  private static final Duration REPORT_TIME = Duration.ofSeconds(1);

  private final ReplicaHost replicas;
  private final StatusBoard board;
  private final Successors successors;
  private final Predicate<String> stopping;

  /**
   * What a successor should have applied: this node's applied index when the stop began, by group.
   */
  private final Map<String, Long> due = new HashMap<>();

  /** Passes over the nodes that are {@code stopping} too. */
  public LeadershipHandover(ReplicaHost replicas, StatusBoard board, Predicate<String> stopping) {
    this.replicas = replicas;
    this.board = board;
    this.successors = new Successors(board);
    this.stopping = stopping;
  }

  /**
   * Blocks while a group that is led here has only successors that lag, or that are cold although
   * this node is {@code warm}; for at most ten seconds.
   */
  public void awaitSuccessors(boolean warm) {
    Deadline end = Deadline.after(SUCCESSOR_LIMIT);
    BooleanSupplier fit = () -> led().stream().allMatch(group -> hasFitSuccessor(group, warm));
    if (!Deadline.after(REPORT_TIME).await(fit)) {
      LOG.info(
          "waiting for another node to catch up and warm up, so that it can take over leadership");
      end.await(fit);
    }
  }

  private boolean hasFitSuccessor(JRaftGroup group, boolean warm) {
    return successor(group, followers(group))
        .filter(node -> !successors.isFit(group.group(), due(group), node, warm))
        .isEmpty();
  }

  private long due(JRaftGroup group) {
    return due.computeIfAbsent(group.group(), name -> group.status().appliedIndex());
  }

  /**
   * Blocks until other nodes lead the groups that are led here, for at most five seconds and until
   * {@code last}.
   */
  public void run(Deadline last) {
    List<BooleanSupplier> transfers = new ArrayList<>();
    for (JRaftGroup group : led()) {
      Map<String, PeerId> followers = followers(group);
      successor(group, followers)
          .ifPresent(node -> transfers.add(handOver(group, node, followers.get(node))));
    }
    Deadline.after(LIMIT)
        .await(() -> last.passed() || transfers.stream().allMatch(BooleanSupplier::getAsBoolean));
  }

  /**
   * Begins a transfer; the result says whether it is over. JRaft ends this node's leadership when
   * it begins, but the successor may still need this node's vote and log.
   */
  private BooleanSupplier handOver(JRaftGroup group, String node, PeerId peer) {
    long term = group.status().term();
    CompletableFuture<Void> begun = group.control().transferLeadership(peer);
    var unused =
        begun.exceptionally(failure -> {
          LOG.info("{}: leadership transfer failed: {}", group.group(), failure.getMessage());
          return null;
        });
    return () ->
        begun.isCompletedExceptionally()
            || successors.hasTakenOver(group.group(), term)
            || stopping.test(node)
            || !board.mayBeUp(node);
  }

  private List<JRaftGroup> led() {
    return replicas.replicas().stream()
        .filter(group -> group.status().role() == Role.LEADER)
        .toList();
  }

  private Optional<String> successor(JRaftGroup group, Map<String, PeerId> followers) {
    return successors.best(group.group(), due(group), List.copyOf(followers.keySet()));
  }

  /** The other voters that are alive and stay, by the names of their nodes. */
  private Map<String, PeerId> followers(JRaftGroup group) {
    Map<String, PeerId> followers = new LinkedHashMap<>();
    List<PeerId> alive = group.control().aliveFollowers();
    for (PeerId voter : group.status().voters()) {
      replicas
          .nodeName(voter)
          .filter(node -> alive.contains(voter) && !stopping.test(node))
          .ifPresent(node -> followers.put(node, voter));
    }
    return followers;
  }
}
