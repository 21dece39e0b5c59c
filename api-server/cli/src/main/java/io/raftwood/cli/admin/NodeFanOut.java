package io.raftwood.cli.admin;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONWriter;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ApiResponse;
import io.raftwood.cli.client.Identity;
import io.raftwood.cli.client.NodeClient;
import io.raftwood.cli.client.NodeEndpoints;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.client.transport.ParallelRequests;
import io.raftwood.server.response.NodeResponse;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A request to every node, or to one, for node-local state. Not thread-safe. */
final class NodeFanOut {
  private static final int OK = 200;

  private final AdminOptions options;
  private final Identity identity;
  private final NodeClient client;
  private boolean complete = true;
  private boolean everybody;

  /** The endpoints in {@code options} serve only to discover the nodes. */
  NodeFanOut(AdminOptions options) {
    this.options = options;
    this.identity = options.identity();
    this.client = new NodeClient(identity);
  }

  /**
   * The bodies by node, in the cluster map's order. Failures are printed to {@code err}.
   *
   * @param only the one node to ask; empty = all
   * @throws CommandFailedException when there is no such node, or all refuse
   */
  Map<String, String> ask(String method, String path, Optional<String> only, PrintWriter err) {
    Map<String, String> addresses = addresses(only);
    ApiRequest request = ApiRequest.of(method, path);
    Map<String, ParallelRequests.Result<ApiResponse>> all =
        NodeClient.ofAll(
            addresses.keySet(),
            options.timeout(),
            name -> () -> client.send(addresses.get(name), request, options.timeout()));
    Map<String, String> responses = new LinkedHashMap<>();
    List<String> failures = new ArrayList<>();
    addresses.forEach((name, address) ->
        all.get(name)
            .response()
            .ifPresentOrElse(
                response -> sort(name, response, responses, failures),
                () -> failures.add(name + " (" + address + ") does not respond")));
    if (responses.isEmpty()) {
      // A node without a response may have executed the request.
      boolean refused = all.values().stream().allMatch(one -> one.response().isPresent());
      throw new CommandFailedException(
          refused ? ExitCode.FAILED : ExitCode.UNAVAILABLE, String.join("; ", failures));
    }
    failures.forEach(failure -> err.println("raftwood: " + failure));
    err.flush();
    complete = failures.isEmpty();
    everybody = complete && only.isEmpty();
    return responses;
  }

  private static void sort(
      String name, ApiResponse response, Map<String, String> responses, List<String> failures) {
    if (response.status() == OK) {
      responses.put(name, response.text());
    } else {
      failures.add(name + ": HTTP " + response.status() + " " + response.error());
    }
  }

  /** The bodies as one array, with any unknown members. */
  static String json(Map<String, String> bodies) {
    return JSON.toJSONString(
        bodies.values().stream().map(JSON::parse).toList(), JSONWriter.Feature.PrettyFormat);
  }

  /** 0 if every queried node responded successfully. */
  int exitCode() {
    return complete ? ExitCode.OK : ExitCode.UNAVAILABLE;
  }

  /** Whether the responses are those of all nodes of the cluster. */
  boolean areAll() {
    return everybody;
  }

  private Map<String, String> addresses(Optional<String> only) {
    Map<String, String> known = new LinkedHashMap<>();
    for (NodeResponse node : PlacementClient.nodes(options.client())) {
      known.put(node.identity().name(), node.identity().http());
    }
    Map<String, String> addresses =
        new LinkedHashMap<>(NodeEndpoints.of(options.endpoints(), known, identity));
    only.ifPresent(name -> addresses.keySet().retainAll(Set.of(name)));
    if (addresses.isEmpty()) {
      throw new CommandFailedException(
          ExitCode.FAILED, "the cluster has no node " + only.orElse(""));
    }
    return addresses;
  }
}
