package io.raftwood.cli.dev;

import io.raftwood.server.config.InitialNode;
import java.nio.file.Path;

/**
 * One node of a development cluster and its files.
 *
 * @param node its name and addresses
 * @param dir the cluster's directory, absolute
 */
record DevNode(InitialNode node, Path dir) {
  /** {@code n1}, {@code n2}, ... */
  String name() {
    return node.name();
  }

  Path configFile() {
    return dir.resolve(name() + ".yaml");
  }

  Path pidFile() {
    return dir.resolve(name() + ".pid");
  }

  /** The process's standard output and standard error. */
  Path logFile() {
    return dir.resolve(name() + ".log");
  }

  Path dataDir() {
    return dir.resolve(name());
  }
}
