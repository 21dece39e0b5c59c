package io.raftwood.cli.client;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.text.Cell;
import io.raftwood.cli.text.Results;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The session of one command, which sends its requests and prints the results. Methods throw {@link
 * CommandFailedException}. Not thread-safe.
 */
public final class CommandSession {
  private static final String STALE =
      "raftwood: warning: no leader responded in time, so this is a stale read from a replica"
          + " and may miss recent writes; 'raftwood admin status' shows the leaders";

  private final List<String> endpoints;
  private final Identity identity;
  private final ApiClient client;
  private final Map<String, ApiClient> single = new HashMap<>();
  private final Function<String, ApiClient> toOne;
  private final Results results;
  private final PrintWriter err;
  private final Duration limit;
  private boolean warned;

  /** Connects as {@code options} specify; warnings go to {@code err}. */
  public CommandSession(
      RequestFlags options, StandardStreams streams, PrintWriter err, ApiRefusals refusals) {
    boolean terminal = streams.terminal().getAsBoolean();
    this.limit = Duration.ofSeconds(options.timeoutSeconds());
    this.identity = options.identity();
    this.endpoints = options.endpoints();
    this.client = new ApiClient(endpoints, limit, identity, refusals);
    this.toOne = node -> new ApiClient(List.of(node), limit, identity, refusals);
    this.results =
        new Results(streams.out(), options.output(terminal), terminal || streams.several());
    this.err = err;
  }

  private CommandSession(
      CommandSession like,
      List<String> endpoints,
      Identity identity,
      Function<String, ApiClient> toOne,
      ApiClient client) {
    this.endpoints = endpoints;
    this.identity = identity;
    this.client = client;
    this.toOne = toOne;
    this.results = like.results;
    this.err = like.err;
    this.limit = like.limit;
  }

  /** A session with another cluster that shares this one's output and timeout. */
  public CommandSession to(List<String> endpoints, Identity identity, ApiRefusals refusals) {
    return new CommandSession(
        this,
        endpoints,
        identity,
        node -> new ApiClient(List.of(node), limit, identity, refusals),
        new ApiClient(endpoints, limit, identity, refusals));
  }

  /** Returns the successful response, and warns once about stale reads. */
  public ApiResponse send(ApiRequest request) {
    ApiResponse reply = client.send(request);
    if (reply.stale() && !warned) {
      warn(STALE);
      warned = true;
    }
    return reply;
  }

  /** Like {@link #send}, but without retries, for an optional read. */
  public ApiResponse sendOnce(ApiRequest request) {
    if (warned) {
      throw new CommandFailedException(ExitCode.UNAVAILABLE, "there is no leader");
    }
    return client.sendOnce(request);
  }

  /**
   * The cluster's status from the node with the most complete view, since one that has lost its
   * disk or is partitioned would mislead.
   */
  public ApiResponse status(ApiRequest request) {
    ApiResponse first = client.send(request);
    return view(first) == ClusterView.COMPLETE
        ? first
        : client.sendToEach(request).stream()
            .max(Comparator.comparing(CommandSession::view))
            .orElse(first);
  }

  private static ClusterView view(ApiResponse reply) {
    return ClusterView.of(reply.body().toUtf8());
  }

  /** Maps the cluster map's addresses, by node name, to endpoints for {@link #sendTo}. */
  public Map<String, String> ofNodes(Map<String, String> addresses) {
    return NodeEndpoints.of(endpoints, addresses, identity);
  }

  /** Like {@link #send}, but to one node only. */
  public ApiResponse sendTo(String endpoint, ApiRequest request) {
    return toNode(endpoint).send(request);
  }

  /**
   * Sends a request to all {@code nodes} in parallel, without retries. Thread-safe.
   *
   * @return the responses that came within {@code wait}, including rejections
   */
  public List<ApiResponse> sendToEach(
      Collection<String> nodes, Duration wait, Function<String, ApiRequest> request) {
    NodeHttpClient http = new NodeHttpClient(identity);
    return ParallelRequests.ofAll(
            nodes, wait, node -> () -> http.send(node, request.apply(node), wait))
        .values()
        .stream()
        .flatMap(said -> said.response().stream())
        .toList();
  }

  /**
   * Fails fast if {@code endpoint} is unresponsive; call it before a slow request.
   *
   * @throws CommandFailedException if the node does not respond
   */
  public void requireAlive(String endpoint) {
    Target node = new Target(endpoint, "raftwood admin status", "raftwood admin status");
    if (toNode(endpoint).sendToEach(ApiRequest.read("/livez", node)).isEmpty()) {
      throw new CommandFailedException(ExitCode.UNAVAILABLE, endpoint + " does not respond");
    }
  }

  private ApiClient toNode(String endpoint) {
    return single.computeIfAbsent(endpoint, toOne);
  }

  /** Prints {@code line} to standard error. */
  public void warn(String line) {
    err.println(line);
  }

  /** Prints a command's single result; raw output has only {@code main}. */
  public void one(List<Cell> row, Cell main) {
    results.one(row, main);
  }

  /** Prints a result without a value; raw output is empty. */
  public void absent(List<Cell> row) {
    results.absent(row);
  }

  /** Prints a row; {@link #end} must follow the last one. */
  public void row(List<Cell> row) {
    results.row(row);
  }

  /** Whether rows are printed as JSON objects, which need not all have the same cells. */
  public boolean hasObjects() {
    return results.hasObjects();
  }

  /** Prints a line in any output format; {@link #end} must follow the last one. */
  public void line(String text) {
    results.line(text);
  }

  /** Flushes the output. */
  public void end() {
    results.flush();
  }
}
