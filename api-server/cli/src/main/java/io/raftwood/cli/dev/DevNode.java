package io.raftwood.cli.dev;

import io.raftwood.server.config.ConfigLoader;
import io.raftwood.server.config.InitialNode;
import io.raftwood.server.config.LoadedConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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

  /** What its configuration file says. */
  LoadedConfig settings() {
    return ConfigLoader.load(Optional.of(configFile()), Map.of(), List.of());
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
