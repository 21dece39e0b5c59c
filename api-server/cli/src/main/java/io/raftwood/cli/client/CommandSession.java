package io.raftwood.cli.client;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.text.Cell;
import io.raftwood.cli.text.Results;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The session of one command, which sends its requests and prints the results. Methods throw {@link
 * CommandFailedException}. Only those that send are thread-safe.
 */
public final class CommandSession {
  private static final String STALE =
      "raftwood: warning: no leader responded in time, so this is a stale read from a replica"
          + " and may miss recent writes; 'raftwood admin status' shows the leaders";

  private final List<String> endpoints;
  private final NodeClient http;
  private final ApiClient client;
  private final Results results;
  private final PrintWriter err;
  private final DataFailover policy;
  private final int database;
  private final Set<Object> topics = ConcurrentHashMap.newKeySet();
  private volatile boolean warned;

  /** Connects as {@code options} specify; warnings go to {@code err}. */
  public CommandSession(
      RequestFlags options, StandardStreams streams, PrintWriter err, ApiRefusals refusals) {
    boolean terminal = streams.terminal().getAsBoolean();
    this.policy = new DataFailover(Duration.ofSeconds(options.timeoutSeconds()), refusals);
    this.database = options.database();
    this.http = new NodeClient(options.identity());
    this.endpoints = options.endpoints();
    this.client = clientOf(endpoints);
    this.results =
        new Results(streams.out(), options.output(terminal), terminal || streams.several());
    this.err = err;
  }

  /** The database of {@link #send} and {@link #sendOnce}. */
  public int database() {
    return database;
  }

  /** Returns the successful response, and warns once about stale reads. */
  public ApiResponse send(ApiRequest request) {
    ApiResponse reply = client.send(request.in(database));
    if (reply.stale() && isFirst(STALE)) {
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
    return client.sendOnce(request.in(database));
  }

  /** The cluster's status from the node with the most complete view. */
  public ClusterStatus status() {
    return ClusterStatus.parse(client.statuses().get(0).text());
  }

  /** Maps the cluster map's addresses, by node name, to endpoints for {@link #sendTo}. */
  public Map<String, String> ofNodes(Map<String, String> addresses) {
    return NodeEndpoints.of(endpoints, addresses, http.identity());
  }

  /** Like {@link #send}, but to one node only. */
  public ApiResponse sendTo(String endpoint, ApiRequest request) {
    return clientOf(List.of(endpoint)).send(request);
  }

  /**
   * Sends a request to all {@code nodes} in parallel, without retries. Thread-safe.
   *
   * @return the responses that came within {@code wait}, including rejections
   */
  public List<ApiResponse> sendToEach(
      Collection<String> nodes, Duration wait, Function<String, ApiRequest> request) {
    return http.sendToEach(nodes, wait, request);
  }

  /**
   * Fails fast if {@code endpoint} is unresponsive; call it before a slow request.
   *
   * @throws CommandFailedException if the node does not respond
   */
  public void requireAlive(String endpoint) {
    if (client.sendToEach(List.of(endpoint), ApiRequest.of("GET", "/livez")).isEmpty()) {
      throw new CommandFailedException(ExitCode.UNAVAILABLE, endpoint + " does not respond");
    }
  }

  private ApiClient clientOf(List<String> nodes) {
    nodes.forEach(NodeEndpoints::parse);
    return new ApiClient(nodes, http, policy);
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

  /** Whether {@code topic} comes up for the first time, for what is to be said only once. */
  public boolean isFirst(Object topic) {
    return topics.add(topic);
  }
}
