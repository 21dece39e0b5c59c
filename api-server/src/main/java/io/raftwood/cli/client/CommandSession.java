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
 * One command: sends its requests and prints what comes of them. Methods throw {@link
 * CommandFailedException}. For one thread.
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

  /**
   * With what {@code options} ask for.
   *
   * @param err where warnings go
   */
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

  /** The same command's requests to another cluster. */
  public CommandSession to(List<String> endpoints, Identity identity, ApiRefusals refusals) {
    return new CommandSession(
        this,
        endpoints,
        identity,
        node -> new ApiClient(List.of(node), limit, identity, refusals),
        new ApiClient(endpoints, limit, identity, refusals));
  }

  /** The answer that is a success; says so if it is stale. */
  public ApiResponse send(ApiRequest request) {
    ApiResponse reply = client.send(request);
    if (reply.stale() && !warned) {
      warn(STALE);
      warned = true;
    }
    return reply;
  }

  /** As {@link #send} without retries, for a read that the command can do without. */
  public ApiResponse sendOnce(ApiRequest request) {
    if (warned) {
      throw new CommandFailedException(ExitCode.UNAVAILABLE, "there is no leader");
    }
    return client.sendOnce(request);
  }

  /**
   * The cluster's status, from the node that knows most of it: one that came back with an empty
   * disk, or is cut off, does not speak for the others.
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

  /**
   * Where to {@link #sendTo} nodes.
   *
   * @param addresses by the nodes' names, as the cluster has them
   */
  public Map<String, String> ofNodes(Map<String, String> addresses) {
    return NodeEndpoints.of(endpoints, addresses, identity);
  }

  /** As {@link #send}, asked of one node alone. */
  public ApiResponse sendTo(String endpoint, ApiRequest request) {
    return toNode(endpoint).send(request);
  }

  /**
   * Asks all of {@code nodes} at the same time, each once. Thread-safe.
   *
   * @return the answers that came within {@code wait}, refusals too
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
   * Fails soon if {@code endpoint} is silent, before anything is asked that may take long.
   *
   * @throws CommandFailedException when it is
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

  /** Says {@code line} beside the results. */
  public void warn(String line) {
    err.println(line);
  }

  /** Prints the one result of a command, of which raw form shows {@code main} alone. */
  public void one(List<Cell> row, Cell main) {
    results.one(row, main);
  }

  /** Prints that there is nothing, of which raw form says nothing. */
  public void absent(List<Cell> row) {
    results.absent(row);
  }

  /** Prints a row; {@link #end} must follow the last one. */
  public void row(List<Cell> row) {
    results.row(row);
  }

  /** Whether rows are printed as objects, which need not all have the same cells. */
  public boolean hasObjects() {
    return results.hasObjects();
  }

  /** Prints a line, whatever form is wanted; {@link #end} must follow the last one. */
  public void line(String text) {
    results.line(text);
  }

  /** All rows so far are to be seen. */
  public void end() {
    results.flush();
  }
}
