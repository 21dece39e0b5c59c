package io.raftwood.bench.torture.workload;

import io.raftwood.bench.torture.timeline.Timeline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * One Redis client: a connection to every node, and its random generator. It never retries. Not
 * thread-safe.
 */
final class RedisSession implements AutoCloseable {
  private final Endpoints endpoints;
  private final String workload;
  private final Random random;
  private final List<RedisConnection> nodes = new ArrayList<>();

  RedisSession(Endpoints endpoints, String workload, Random random) {
    this.endpoints = endpoints;
    this.workload = workload;
    this.random = random;
    endpoints.redis().forEach(node -> nodes.add(new RedisConnection(node, endpoints.timeout())));
  }

  Random random() {
    return random;
  }

  int anyNode() {
    return random.nextInt(nodes.size());
  }

  /** The time of the run. */
  long now() {
    return endpoints.timeline().now();
  }

  Object ask(int node, String call) {
    return askAll(node, List.of(call)).get(0);
  }

  /**
   * Watches keys, and reads what a transaction is to depend on.
   *
   * @param keys separated by spaces; the next transaction does nothing if one of them changes
   * @return the replies to {@code reads}; nothing, and nothing is watched, if any command failed
   */
  List<Object> watch(int node, String keys, List<String> reads) {
    List<String> calls = new ArrayList<>(List.of("WATCH " + keys));
    calls.addAll(reads);
    List<Object> replies = askAll(node, calls);
    if (replies.stream().anyMatch(RedisConnection.Refusal.class::isInstance)) {
      nodes.get(node).close();
      return List.of();
    }
    return replies.subList(1, replies.size());
  }

  /**
   * Executes {@code calls} between {@code MULTI} and {@code EXEC}.
   *
   * @return the list of their replies, an empty one if a watched key had changed, or a {@link
   *     RedisConnection.Refusal}
   */
  Object transaction(int node, List<String> calls) {
    List<String> all = new ArrayList<>(List.of("MULTI"));
    all.addAll(calls);
    all.add("EXEC");
    List<Object> replies = askAll(node, all);
    Object last = replies.getLast();
    if (last instanceof RedisConnection.Refusal) {
      // Watched keys and an open MULTI must not affect the next command.
      nodes.get(node).close();
    }
    return last;
  }

  /** The replies to a pipeline; a single error of unknown outcome if the connection broke. */
  List<Object> askAll(int node, List<String> calls) {
    long start = now();
    List<Object> replies;
    try {
      replies = nodes.get(node).ask(calls.toArray(String[]::new));
    } catch (IOException e) {
      replies = List.of(new RedisConnection.Refusal("ERR outcome unknown: " + e));
    }
    Timeline.End end = Timeline.End.DONE;
    if (replies.getLast() instanceof RedisConnection.Refusal refusal) {
      end = refusal.isUnknown() ? Timeline.End.UNKNOWN : Timeline.End.REFUSED;
    }
    endpoints.timeline().operation(workload, node, start, end);
    return replies;
  }

  @Override
  public void close() {
    nodes.forEach(RedisConnection::close);
  }
}
