package io.raftwood.server.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Who this node is.
 *
 * @param name stable, unique in the cluster, 1..64 characters of {@code [A-Za-z0-9_.-]}
 * @param dataDir directory of everything the node keeps
 * @param warmUp longest time of the warm-up after a start; zero = none
 * @param insecure whether ports may listen beyond loopback without authentication; the key is
 *     {@code insecure}
 */
public record NodeConfig(String name, Path dataDir, Duration warmUp, boolean insecure) {
  public static final Setting<String> NAME =
      new Setting<>(
          "node.name",
          SettingTypes.text("1..64 characters A-Za-z0-9_.-", InitialNode::isName),
          "n1",
          "The node's name, unique in the cluster. It cannot be changed later.");

  public static final Setting<Path> DATA_DIR =
      new Setting<>(
          "node.data-dir",
          SettingTypes.path(),
          "data/server",
          "Directory for everything that the node keeps. It is created if it does not exist."
              + " A relative path starts at the working directory.");

  public static final Setting<Duration> WARM_UP =
      new Setting<>(
          "node.warm-up",
          SettingTypes.duration(Duration.ZERO, Duration.ofMinutes(1)),
          "12s",
          "After its start a node runs requests on scratch data for at most this long, so that its"
              + " code is compiled before clients come. Its optimizing compiler also yields to"
              + " requests. 0s = neither.");

  public static final Setting<Boolean> INSECURE =
      new Setting<>(
          "insecure",
          SettingTypes.flag(),
          "false",
          "Allows ports beyond loopback without authentication. Whoever reaches such a port can"
              + " read and change everything.");

  /** All of them, in the order of the documentation. */
  static final List<Setting<?>> ALL = List.of(NAME, DATA_DIR, WARM_UP, INSECURE);

  /** Checks the ranges. */
  public NodeConfig {
    NAME.require(name);
    DATA_DIR.require(dataDir);
    WARM_UP.require(warmUp);
  }
}
