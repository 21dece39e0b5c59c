package io.raftwood.bench.torture;

import picocli.CommandLine.Option;

/** The command-line options for the network between nodes. */
final class NetworkOptions {
  @Option(
      names = "--network",
      paramLabel = "WHICH",
      defaultValue = "auto",
      description = "auto, namespaces or loopback (default: auto)")
  String network;

  @Option(names = "--tls", description = "use TLS between the nodes")
  boolean tls;

  @Option(
      names = "--port",
      paramLabel = "P",
      defaultValue = "24000",
      description = "on loopback: the first port to try (default: 24000)")
  int port;
}
