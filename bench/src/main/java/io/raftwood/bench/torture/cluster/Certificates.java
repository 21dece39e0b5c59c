package io.raftwood.bench.torture.cluster;

import io.raftwood.bench.torture.machine.SystemCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Issues the nodes' certificates from one authority, as an operator would. */
final class Certificates {
  /** The TLS settings, which name files beside each node's configuration. */
  static final Map<String, String> SETTINGS =
      Map.of("tls.ca", "ca.crt", "tls.certificate", "node.crt", "tls.key", "node.key");

  private Certificates() {}

  /** Issues certificates for {@code nodes}, whose directories must exist, in {@code directory}. */
  static void make(ProgramCommand program, List<TortureNode> nodes, Path directory)
      throws IOException {
    Path made = directory.resolve("certificates");
    String names = nodes.stream().map(Certificates::planned).collect(Collectors.joining(","));
    List<String> arguments =
        List.of("cluster", "new", "--force", "--nodes", names, "--out", made.toString());
    SystemCommand.run(program.arguments(List.of(), arguments), "");
    for (TortureNode node : nodes) {
      for (String file : SETTINGS.values()) {
        Path own = made.resolve("nodes").resolve(node.name()).resolve(file);
        Files.copy(own, node.directory().resolve(file));
      }
    }
  }

  private static String planned(TortureNode node) {
    return node.name() + "=" + node.address().httpText() + "/" + node.address().raftPort();
  }
}
