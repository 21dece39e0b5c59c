package io.raftwood.it;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A cluster on loopback, with all files below one directory: an {@link EmbeddedCluster} or a {@link
 * ProcessCluster}. Workloads and checks take this interface, so that they run on both. Nodes are
 * numbered from 0 and called {@code n1}, {@code n2}, ...
 *
 * <p>Reading methods may be called from any thread; those that act on one node, from one thread at
 * a time. Every wait has a deadline, and a failure carries the ends of all logs.
 */
public interface Cluster extends AutoCloseable {
  /** How long a node may take to get ready, with all of them starting on a busy machine. */
  Duration READY_LIMIT = Duration.ofSeconds(120);

  Duration STATUS_TIMEOUT = Duration.ofSeconds(3);
  Duration CHECK_TIMEOUT = Duration.ofSeconds(60);

  ClusterSpec spec();

  int size();

  NodeFiles node(int i);

  /** Starts node {@code i} without waiting. */
  void launch(int i) throws IOException;

  /** Shuts node {@code i} down gracefully and waits; its exit code. */
  int stop(int i) throws InterruptedException;

  /** Whether node {@code i} was launched and has not ended. */
  boolean running(int i);

  /** Whether node {@code i} runs and is not paused. */
  boolean responding(int i);

  @Override
  void close();

  /** The number of the node called {@code name}. */
  default int indexOf(String name) {
    for (int i = 0; i < size(); i++) {
      if (node(i).name().equals(name)) {
        return i;
      }
    }
    throw new AssertionError("no node " + name);
  }

  /** A client of node {@code i}; not thread-safe. */
  default HustdbClient client(int i, Duration timeout) {
    return new HustdbClient(node(i).http(), timeout);
  }

  /** Starts node {@code i} and waits until it is ready. */
  default void start(int i) throws IOException {
    launch(i);
    awaitReady(i);
  }

  /** Starts all nodes, then waits until the cluster is settled. */
  default void startAll() throws IOException {
    startAllUntilReady();
    awaitSettled();
  }

  /** See {@link Settling#awaitSettled}; {@code /readyz} promises less. */
  default void awaitSettled() {
    new Settling(this).awaitSettled();
  }

  /** Starts all nodes, and waits no longer than a load balancer would. */
  default void startAllUntilReady() throws IOException {
    for (int i = 0; i < size(); i++) {
      launch(i);
    }
    for (int i = 0; i < size(); i++) {
      awaitReady(i);
    }
  }

  /** Waits until {@code /readyz} of node {@code i} says 200; fails at once if the node ends. */
  default void awaitReady(int i) {
    Await.until(
        node(i).name() + " is ready", READY_LIMIT, () -> !running(i) || ready(i), this::logs);
    if (!running(i)) {
      throw new AssertionError(node(i).name() + " ended instead of getting ready\n" + logs());
    }
  }

  /** What node {@code i} knows of the cluster. */
  default ClusterStatus status(int i) throws IOException {
    return status(i, CHECK_TIMEOUT);
  }

  private ClusterStatus status(int i, Duration timeout) throws IOException {
    return ClusterStatus.parse(ask(i, "GET", "/admin/status", timeout));
  }

  /** The number of the node that leads {@code group}, as far as any node that answers knows. */
  default Optional<Integer> leader(String group) {
    for (int i = 0; i < size(); i++) {
      if (responding(i)) {
        try {
          Optional<String> leader = status(i, STATUS_TIMEOUT).leader(group);
          if (leader.isPresent() && responding(indexOf(leader.get()))) {
            return Optional.of(indexOf(leader.get()));
          }
        } catch (IOException e) {
          // Not up yet, or going down: another node is asked.
        }
      }
    }
    return Optional.empty();
  }

  /** Waits for a leader of {@code group} that is none of {@code others}; its number. */
  default int awaitLeader(String group, Integer... others) {
    AtomicInteger found = new AtomicInteger(-1);
    Await.until(
        "a leader of " + group,
        READY_LIMIT,
        () -> {
          found.set(leader(group).orElse(-1));
          return found.get() >= 0 && !List.of(others).contains(found.get());
        },
        this::logs);
    return found.get();
  }

  /** Compares the replicas of all groups, asked of any node that answers. */
  default List<ReplicaCheck> check() throws IOException {
    for (int i = 0; i < size(); i++) {
      if (responding(i)) {
        return ReplicaCheck.parse(ask(i, "POST", "/admin/check", CHECK_TIMEOUT));
      }
    }
    throw new IOException("no node answers");
  }

  /** Waits until every group has equal content on all nodes; then what was compared. */
  default List<ReplicaCheck> awaitEqualReplicas() throws IOException {
    List<ReplicaCheck> last = new ArrayList<>();
    Await.until(
        "equal replicas of all groups",
        READY_LIMIT,
        () -> {
          List<ReplicaCheck> checks = check();
          last.clear();
          last.addAll(checks);
          return !checks.isEmpty() && checks.stream().allMatch(one -> one.equalOn(size()));
        },
        () -> last + "\n" + logs());
    return last;
  }

  /** The ends of all logs. */
  default String logs() {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < size(); i++) {
      text.append(node(i).logTail());
    }
    return text.toString();
  }

  private boolean ready(int i) throws IOException {
    try (HustdbClient client = client(i, STATUS_TIMEOUT)) {
      return client.request("GET", "/readyz", new byte[0]).status() == 200;
    }
  }

  private String ask(int i, String method, String target, Duration timeout) throws IOException {
    try (HustdbClient client = client(i, timeout)) {
      HttpReply reply = client.request(method, target, new byte[0]);
      if (reply.status() != 200) {
        String error = reply.header("Error").orElse("");
        throw new IOException(
            "%s answered %d %s %s".formatted(target, reply.status(), error, reply.text()));
      }
      return reply.text();
    }
  }
}
