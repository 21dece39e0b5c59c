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
 * @param httpsPort 8443, and one more for each node before it on the same host; then the next free
 */
record PlannedNode(InitialNode node, int httpsPort) {
  private static final int HTTPS_PORT = 8443;
  private static final String PORTS = "8082/9082";
  private static final Pattern FORM =
      Pattern.compile("([^=]*)=([^:/=]*)(?::([0-9]{1,5}/[0-9]{1,5}))?");

  /**
   * Reads {@code texts}, each {@code NAME=HOST} or {@code NAME=HOST:HTTPPORT/RAFTPORT}.
   *
   * @param before the nodes that are there already
   * @throws CommandFailedException (usage) when one cannot be used
   */
  static List<PlannedNode> parse(List<String> texts, List<InitialNode> before) {
    List<InitialNode> own = texts.stream().map(PlannedNode::parse).toList();
    Set<Endpoint> taken = new HashSet<>();
    Stream.concat(before.stream(), own.stream())
        .forEach(node -> taken.addAll(List.of(node.http(), node.raft())));
    List<InitialNode> earlier = new ArrayList<>(before);
    List<PlannedNode> planned = new ArrayList<>();
    for (InitialNode node : own) {
      String host = node.http().host();
      int port = HTTPS_PORT + on(host, earlier);
      while (!taken.add(new Endpoint(host, port))) {
        port++;
      }
      planned.add(new PlannedNode(node, port));
      earlier.add(node);
    }
    return planned;
  }

  private static InitialNode parse(String text) {
    Matcher parts = FORM.matcher(text.strip());
    if (!parts.matches()) {
      throw CommandFailedException.usage(
          "'" + text + "' is not NAME=HOST or NAME=HOST:HTTPPORT/RAFTPORT");
    }
    if (parts.group(1).matches("\\.\\.?")) {
      throw CommandFailedException.usage("'" + text + "': no directory can have this name");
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
