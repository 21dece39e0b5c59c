package io.raftwood.cli.client;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.client.transport.NodeUrl;
import io.raftwood.server.config.ConfigException;
import io.raftwood.server.config.Endpoint;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The endpoints of individual nodes. The cluster map has only plain HTTP addresses, so a TLS client
 * uses the given endpoint on each node's host, or else the same port there. If the host is
 * ambiguous, the endpoints are asked for their node names. A node on loopback that matches no
 * endpoint is contacted without TLS if the endpoints are on loopback too.
 */
public final class NodeEndpoints {
  /** Generous, since a command's first handshake is slow and this wait happens only once. */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private NodeEndpoints() {}

  /**
   * Endpoints by node name.
   *
   * @param given the endpoints of the command
   * @param addresses {@code host:port} by node name, as the cluster has them
   * @throws CommandFailedException (usage) when two nodes cannot be told apart, or one cannot be
   *     reached safely
   */
  public static Map<String, String> of(
      List<String> given, Map<String, String> addresses, Identity identity) {
    return of(given, addresses, endpoints -> identify(endpoints, identity));
  }

  /** Maps addresses to endpoints; {@code identify} returns responding endpoints by node name. */
  static Map<String, String> of(
      List<String> given,
      Map<String, String> addresses,
      Function<List<String>, Map<String, String>> identify) {
    List<String> encrypted = given.stream().filter(NodeUrl::isEncrypted).toList();
    if (encrypted.isEmpty()) {
      return addresses;
    }
    List<String> hosts = addresses.values().stream().map(NodeEndpoints::host).toList();
    boolean hostsTell =
        Set.copyOf(hosts).size() == hosts.size() && hosts.stream().noneMatch(Endpoint::isLoopback);
    Map<String, String> known = hostsTell ? Map.of() : identify.apply(encrypted);
    Map<String, String> urls = new LinkedHashMap<>();
    addresses.forEach((name, address) ->
        urls.put(
            name, known.containsKey(name) ? known.get(name) : guess(address, encrypted, known)));
    if (Set.copyOf(urls.values()).size() < urls.size()) {
      throw unlisted("several nodes are on one host");
    }
    return urls;
  }

  private static CommandFailedException unlisted(String why) {
    return CommandFailedException.usage(
        "--endpoints: "
            + why
            + "; name the https:// endpoint of each, or run the command on that host with http://");
  }

  private static String guess(String address, List<String> encrypted, Map<String, String> known) {
    String host = host(address);
    if (Endpoint.isLoopback(host)) {
      if (!encrypted.stream().map(NodeEndpoints::host).allMatch(Endpoint::isLoopback)) {
        // Any program of this machine may have that port, and would get the password.
        throw unlisted("the nodes are on loopback, and no endpoint responded as " + address);
      }
      return address;
    }
    Endpoint guess =
        encrypted.stream()
            .filter(one -> !known.containsValue(one) && host(one).equals(host))
            .findFirst()
            .map(NodeEndpoints::parse)
            .orElse(new Endpoint(host, parse(encrypted.get(0)).port()));
    return NodeUrl.ENCRYPTED + guess;
  }

  /**
   * Host and port of {@code endpoint}.
   *
   * @throws CommandFailedException (usage) when it has another form
   */
  static Endpoint parse(String endpoint) {
    try {
      return Endpoint.parse(NodeUrl.bare(endpoint));
    } catch (ConfigException e) {
      throw CommandFailedException.usage("--endpoints: " + e.getMessage());
    }
  }

  private static String host(String endpoint) {
    return parse(endpoint).host();
  }

  private static Map<String, String> identify(List<String> endpoints, Identity identity) {
    Map<String, String> known = new HashMap<>();
    for (ApiResponse response :
        new NodeClient(identity)
            .ofAnyLevel()
            .sendToEach(endpoints, PATIENCE, url -> ClusterStatus.REQUEST)) {
      if (response.ok()) {
        ClusterStatus.parse(response.text()).cluster().nodes().stream()
            .filter(node -> node.certificateEnds().isPresent())
            .forEach(node -> known.put(node.identity().name(), response.endpoint()));
      }
    }
    return known;
  }
}
