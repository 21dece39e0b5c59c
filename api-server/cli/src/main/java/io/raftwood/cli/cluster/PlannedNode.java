package io.raftwood.cli.cluster;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.server.config.ConfigException;
import io.raftwood.server.config.Endpoint;
import io.raftwood.server.config.InitialNode;
import io.raftwood.tls.BadCertificateException;
import io.raftwood.tls.CertificateAuthority;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A node as the command line names it.
 *
 * @param node name and addresses
 * @param httpsPort 8443 plus the number of earlier nodes on the host, or the next free port
 * @param redisPort for TLS, counted in the same way; 0 = none
 */
record PlannedNode(InitialNode node, int httpsPort, int redisPort) {
  private static final int HTTPS_PORT = 8443;
  private static final int PORT_MAX = 65_535;
  private static final String PORTS = "8082/9082";
  private static final Pattern FORM =
      Pattern.compile("([^=]*)=([^:/=]*)(?::([0-9]{1,5}/[0-9]{1,5}))?");

  /**
   * Reads {@code texts}, each {@code NAME=HOST} or {@code NAME=HOST:HTTPPORT/RAFTPORT}.
   *
   * @param before the nodes that are there already
   * @param redisPort of the first node on each host; 0 = none
   * @throws CommandFailedException (usage) when one cannot be used
   */
  static List<PlannedNode> parse(List<String> texts, List<InitialNode> before, int redisPort) {
    List<InitialNode> own = texts.stream().map(PlannedNode::parse).toList();
    List<InitialNode> all = Stream.concat(before.stream(), own.stream()).toList();
    requireDistinct(all);
    if (redisPort < 0 || redisPort > PORT_MAX) {
      throw CommandFailedException.usage(
          "--redis-port: '" + redisPort + "' is out of range; allowed: 0.." + PORT_MAX);
    }
    Set<Endpoint> taken = new HashSet<>();
    all.forEach(node -> taken.addAll(List.of(node.http(), node.raft())));
    // Assigns the existing nodes' ports again, so that no new node takes them.
    List<PlannedNode> planned = new ArrayList<>();
    for (InitialNode node : all) {
      String host = node.http().host();
      int earlier = on(host, all.subList(0, planned.size()));
      int https = take(host, HTTPS_PORT + earlier, taken);
      int redis = redisPort == 0 ? 0 : take(host, redisPort + earlier, taken);
      planned.add(new PlannedNode(node, https, redis));
    }
    return planned.subList(before.size(), all.size());
  }

  private static void requireDistinct(List<InitialNode> nodes) {
    Set<Object> seen = new HashSet<>();
    for (InitialNode node : nodes) {
      if (!seen.add(node.name())) {
        throw CommandFailedException.usage("the name '" + node.name() + "' occurs twice");
      }
      for (Endpoint address : List.of(node.http(), node.raft())) {
        if (!seen.add(address)) {
          throw CommandFailedException.usage(
              "'%s' occurs twice; give nodes on one host ports of their own, as %s=%s:HTTPPORT/RAFTPORT"
                  .formatted(address, node.name(), address.host()));
        }
      }
    }
  }

  /** The first port from {@code wanted} on that is free on {@code host}. */
  private static int take(String host, int wanted, Set<Endpoint> taken) {
    for (int port = wanted; port <= PORT_MAX; port++) {
      if (taken.add(new Endpoint(host, port))) {
        return port;
      }
    }
    throw CommandFailedException.usage("--redis-port: too few ports follow it on " + host);
  }

  private static InitialNode parse(String text) {
    Matcher parts = FORM.matcher(text.strip());
    if (!parts.matches()) {
      throw CommandFailedException.usage(
          "'" + text + "' is not NAME=HOST or NAME=HOST:HTTPPORT/RAFTPORT");
    }
    if (parts.group(1).matches("\\.\\.?")) {
      throw CommandFailedException.usage(
          "'" + text + "': the name cannot be used as a directory name");
    }
    String host = parts.group(2);
    String[] ports = (parts.group(3) == null ? PORTS : parts.group(3)).split("/");
    try {
      CertificateAuthority.requireAddress(host);
      return InitialNode.parse(
          parts.group(1) + "=" + host + ":" + ports[0] + "/" + host + ":" + ports[1]);
    } catch (BadCertificateException | ConfigException e) {
      throw CommandFailedException.usage(e.getMessage());
    }
  }

  private static int on(String host, List<InitialNode> nodes) {
    return (int) nodes.stream().filter(node -> node.http().host().equals(host)).count();
  }
}
