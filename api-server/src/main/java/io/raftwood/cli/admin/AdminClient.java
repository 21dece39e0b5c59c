package io.raftwood.cli.admin;

import io.raftwood.cli.client.AuthFailures;
import io.raftwood.cli.client.ClusterView;
import io.raftwood.cli.client.HttpExchange;
import io.raftwood.cli.client.Identity;
import io.raftwood.cli.client.NotSentException;
import io.raftwood.cli.client.ParallelRequests;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.node.NodeClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The HTTP client of admin commands. It tries the nodes in turn until one gives a definite
 * response; an unresponsive node does not delay the others. Not thread-safe.
 */
final class AdminClient {
  private static final int OK = 200;
  private static final byte[] NO_BODY = new byte[0];

  /** Statuses that every node would return alike, so failover is pointless. */
  private static final Set<Integer> DEFINITE = Set.of(400, 401, 403, 409);

  /** The prefix of the paths whose POST requests are safe to repeat. */
  private static final String HARMLESS = "/admin/level";

  private final NodeClient client;
  private final AdminOptions options;

  /** The endpoints in the order in which they are tried, unresponsive ones last. */
  private final List<String> endpoints;

  private Optional<String> authorization;

  AdminClient(AdminOptions options) {
    this.options = options;
    this.endpoints = new ArrayList<>(options.endpoints());
    Identity identity = options.identity();
    identity.encryption().prepare(endpoints);
    this.authorization = identity.authorization();
    this.client = new NodeClient(identity.encryption());
  }

  /** Uses {@code header} as authorization from now on, unless the options name a user. */
  void asIfUnnamed(String header) {
    authorization = authorization.or(() -> Optional.of(header));
  }

  /**
   * The body of the first 200.
   *
   * @param body empty = none
   * @throws CommandFailedException when there is none
   */
  String ask(String method, String path, byte[] body) {
    boolean repeatable = method.equals("GET") || path.startsWith(HARMLESS);
    if (!repeatable && endpoints.size() > 1) {
      // A change is sent to one node only, so first find one that responds.
      new Round("GET", "/livez", NO_BODY, true).findResponding();
    }
    return new Round(method, path, body, repeatable).response();
  }

  /** Starts or polls a job. The responding node runs it, so it is tried first from now on. */
  String poll(String path) {
    Round round = new Round("POST", path, NO_BODY, true);
    String body = round.response();
    endpoints.sort(Comparator.comparing(endpoint -> !endpoint.equals(round.responding)));
    return body;
  }

  /**
   * The cluster's status from the node with the most complete view, since one that has lost its
   * disk or is partitioned would mislead.
   *
   * @param strangers receives the endpoints that belong to no cluster, if another one does
   */
  String status(Consumer<List<String>> strangers) {
    Round round = new Round("GET", "/admin/status", NO_BODY, true);
    String best = round.response();
    if (ClusterView.of(best) == ClusterView.COMPLETE) {
      return best;
    }
    Map<String, String> all = round.othersToo(best);
    best = all.values().stream().max(Comparator.comparing(ClusterView::of)).orElse(best);
    if (ClusterView.of(best) != ClusterView.NONE) {
      strangers.accept(
          all.entrySet().stream()
              .filter(entry -> ClusterView.of(entry.getValue()) == ClusterView.NONE)
              .map(Map.Entry::getKey)
              .toList());
    }
    return best;
  }

  /** One request, with its attempts on the nodes. */
  private final class Round {
    private final ParallelRequests<NodeClient.Response> questions = new ParallelRequests<>();
    private final Map<String, String> refusals = new LinkedHashMap<>();
    private final NodeClient.Request request;
    private final boolean repeatable;
    private String responding = "";
    private boolean responded;

    Round(String method, String path, byte[] body, boolean repeatable) {
      this.request = new NodeClient.Request(method, path, authorization, body);
      this.repeatable = repeatable;
    }

    String response() {
      for (String endpoint : List.copyOf(endpoints)) {
        ask(endpoint);
        Optional<String> body = next(repeatable ? patience() : options.timeout().plusSeconds(1));
        if (body.isPresent()) {
          return body.get();
        }
      }
      while (questions.awaitsSomebody()) {
        Optional<String> body = next(options.timeout());
        if (body.isPresent()) {
          return body.get();
        }
      }
      StringBuilder all = new StringBuilder();
      refusals.forEach((node, why) -> all.append("\n  ").append(node).append(": ").append(why));
      throw new CommandFailedException(
          ExitCode.UNAVAILABLE,
          responded
              ? "no node could serve the request; retry, or see 'raftwood admin status':" + all
              : "no node responded; check that the nodes are running, and --endpoints:" + all);
    }

    /** Sorts responsive endpoints before unresponsive ones. */
    void findResponding() {
      try {
        response();
      } catch (CommandFailedException e) {
        // The request that follows fails too, and reports the reason.
      }
    }

    /** Response bodies by endpoint: {@code first} and those of all other nodes that are prompt. */
    Map<String, String> othersToo(String first) {
      Map<String, String> all = new LinkedHashMap<>(Map.of(responding, first));
      List<String> others =
          endpoints.stream().filter(endpoint -> !endpoint.equals(responding)).toList();
      ParallelRequests.ofAll(others, patience(), this::question)
          .forEach(
              (endpoint, said) ->
                  said.response()
                      .filter(response -> response.status() == OK)
                      .ifPresent(response -> all.put(endpoint, response.body())));
      return all;
    }

    private ParallelRequests.Query<NodeClient.Response> question(String endpoint) {
      return () -> client.ask(request, endpoint, options.timeout());
    }

    private void ask(String endpoint) {
      questions.ask(endpoint, options.timeout(), question(endpoint));
    }

    /** The delay before the next node is tried, such that all are tried in half the timeout. */
    private Duration patience() {
      Duration share = options.timeout().dividedBy(2L * endpoints.size());
      return share.compareTo(ParallelRequests.PATIENCE) < 0 ? share : ParallelRequests.PATIENCE;
    }

    private Optional<String> next(Duration wait) {
      Optional<ParallelRequests.Result<NodeClient.Response>> next = questions.next(wait);
      if (next.isEmpty()) {
        return Optional.empty();
      }
      String endpoint = next.get().endpoint();
      next.get().failure().ifPresent(failure -> failed(endpoint, failure));
      Optional<String> body = next.get().response().flatMap(response -> taken(endpoint, response));
      if (body.isPresent()) {
        responding = endpoint;
        endpoints.sort(Comparator.comparing(questions::awaits));
      }
      return body;
    }

    private Optional<String> taken(String endpoint, NodeClient.Response response) {
      if (response.status() == OK) {
        return Optional.of(response.body());
      }
      if (DEFINITE.contains(response.status()) || response.error().startsWith("no-such-")) {
        throw new CommandFailedException(
            exitCode(response), endpoint + ": HTTP " + response.status() + " " + advice(response));
      }
      if (!repeatable && response.error().equals("outcome-unknown")) {
        throw unknown(endpoint);
      }
      responded = true;
      String first = response.body().lines().findFirst().map(line -> " " + line).orElse("");
      String error = response.error().isEmpty() ? "" : " " + response.error();
      refusals.put(endpoint, "HTTP " + response.status() + error + first);
      return Optional.empty();
    }

    private void failed(String endpoint, IOException failure) {
      if (failure.getCause() instanceof IllegalArgumentException) {
        throw CommandFailedException.usage("--endpoints: '" + endpoint + "' is not host:port");
      }
      if (!repeatable && !(failure instanceof NotSentException)) {
        throw unknown(endpoint);
      }
      refusals.put(endpoint, HttpExchange.reason(failure));
    }

    private CommandFailedException unknown(String endpoint) {
      return new CommandFailedException(
          ExitCode.UNAVAILABLE,
          endpoint
              + " gave no definite response: "
              + request.path().replaceAll("[?].*", "")
              + " may have been executed, or may still be; check the cluster's state before you"
              + " repeat the command");
    }
  }

  private static int exitCode(NodeClient.Response response) {
    return response.error().startsWith("change-") ? ExitCode.CONFLICT : ExitCode.FAILED;
  }

  private String advice(NodeClient.Response response) {
    return response.error()
        + AuthFailures.advice(response.error(), authorization.isPresent())
            .map(text -> ": " + text)
            .orElse("");
  }
}
