package io.raftwood.cli.dev;

import io.raftwood.bytes.IoErrors;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.server.config.ClusterConfig;
import io.raftwood.server.config.ConfigException;
import io.raftwood.server.config.ConfigLoader;
import io.raftwood.server.config.Endpoint;
import io.raftwood.server.config.HttpConfig;
import io.raftwood.server.config.InitialNode;
import io.raftwood.server.config.LogConfig;
import io.raftwood.server.config.NodeConfig;
import io.raftwood.server.config.RaftConfig;
import io.raftwood.server.config.RedisConfig;
import io.raftwood.server.config.Setting;
import io.raftwood.server.config.Settings;
import io.raftwood.storage.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A development cluster in a directory: for each node {@code n1.yaml}, {@code n1.pid}, {@code
 * n1.log} and the data directory {@code n1}. The YAML files are the only record of its shape.
 *
 * @param nodes in the order of their numbers
 * @param groups data groups
 */
record DevCluster(List<DevNode> nodes, int groups) {
  private static final String HOST = "127.0.0.1";

  /** The settings that this command assigns, which no flag or variable may override. */
  private static final Set<Setting<?>> OWNED =
      Set.of(
          NodeConfig.NAME,
          NodeConfig.ZONE,
          NodeConfig.DATA_DIR,
          HttpConfig.HOST,
          HttpConfig.PORT,
          RaftConfig.HOST,
          RaftConfig.PORT,
          RedisConfig.PORT,
          RedisConfig.SENTINEL_PORT,
          RedisConfig.CLUSTER_PORT,
          ClusterConfig.INITIAL_NODES,
          ClusterConfig.DATA_GROUPS,
          LogConfig.FILE);

  /**
   * The shape of a cluster.
   *
   * @param nodes number of nodes
   * @param groups number of data groups
   * @param httpPort of the first node; the others follow
   * @param raftPort of the first node; the others follow
   */
  record Shape(int nodes, int groups, int httpPort, int raftPort) {
    private static final int STEP = 100;
    private static final int PORT_MAX = 65_535;

    /** This shape with its ports 100 higher; empty if they would be out of range. */
    Optional<Shape> next() {
      int last = Math.max(httpPort, raftPort) + STEP + nodes;
      return last > PORT_MAX
          ? Optional.empty()
          : Optional.of(new Shape(nodes, groups, httpPort + STEP, raftPort + STEP));
    }
  }

  /**
   * A cluster that does not exist yet.
   *
   * @throws ConfigException when ports or names collide or are out of range
   */
  static DevCluster plan(Path dir, Shape shape) {
    List<DevNode> nodes = new ArrayList<>();
    for (int i = 0; i < shape.nodes(); i++) {
      InitialNode node =
          new InitialNode(
              "n" + (i + 1),
              new Endpoint(HOST, shape.httpPort() + i),
              new Endpoint(HOST, shape.raftPort() + i));
      nodes.add(new DevNode(node, dir));
    }
    new ClusterConfig(Optional.empty(), nodes.stream().map(DevNode::node).toList(), shape.groups());
    return new DevCluster(nodes, shape.groups());
  }

  /**
   * The cluster in {@code dir}, if there is one.
   *
   * @throws ConfigException when its files cannot be used
   */
  static Optional<DevCluster> open(Path dir) {
    Path first = dir.resolve("n1.yaml");
    if (!Files.exists(first)) {
      return Optional.empty();
    }
    ClusterConfig cluster =
        ConfigLoader.load(Optional.of(first), Map.of(), List.of()).config().cluster();
    return Optional.of(
        new DevCluster(
            cluster.initialNodes().stream().map(node -> new DevNode(node, dir)).toList(),
            cluster.dataGroups()));
  }

  Shape shape() {
    InitialNode first = nodes.get(0).node();
    return new Shape(nodes.size(), groups, first.http().port(), first.raft().port());
  }

  /** The node that {@code text} means: {@code 2} or {@code n2}. */
  Optional<DevNode> find(String text) {
    String name = text.startsWith("n") ? text : "n" + text;
    return nodes.stream().filter(node -> node.name().equals(name)).findFirst();
  }

  /** The variables of {@link #OWNED}, which must be removed from a node's environment. */
  static Set<String> ownedVariables() {
    return OWNED.stream().map(Setting::variable).collect(Collectors.toSet());
  }

  /**
   * Writes every node's file and checks that it can be used.
   *
   * @param environment of the nodes' processes
   * @param flags {@code key=value}, for all nodes
   * @param ofNodes the values of settings by node name; absent = the default
   * @throws ConfigException when a flag or variable cannot be used
   */
  void write(
      Map<String, String> environment,
      List<String> flags,
      Map<Setting<?>, Map<String, ?>> ofNodes) {
    requireUsable(flags);
    Map<String, String> visible = new HashMap<>(environment);
    visible.keySet().removeAll(ownedVariables());
    try {
      for (DevNode node : nodes) {
        Files.createDirectories(node.dir());
        Files.writeString(node.configFile(), yaml(node, flags, ofNodes));
        ConfigLoader.load(Optional.of(node.configFile()), visible, List.of());
      }
    } catch (IOException e) {
      throw new CommandFailedException(
          ExitCode.FAILED, "cannot write the nodes' files: " + IoErrors.describe(e));
    }
  }

  /**
   * Validates the settings that are given for all nodes.
   *
   * @param flags {@code key=value}
   * @throws ConfigException when one cannot be used
   */
  static void requireUsable(List<String> flags) {
    for (String flag : flags) {
      String key = keyOf(flag);
      if (OWNED.stream().anyMatch(setting -> setting.key().equals(key))) {
        throw new ConfigException(
            "--set: '" + key + "' is set by 'raftwood dev' and cannot be overridden");
      }
    }
    ConfigLoader.load(Optional.empty(), Map.of(), flags);
  }

  /**
   * The settings in the nodes' files that {@code flags} do not name, as {@code key=value}. One that
   * was set to its default has done its work.
   */
  List<String> settingsMissingIn(List<String> flags) {
    Set<String> named = flags.stream().map(DevCluster::keyOf).collect(Collectors.toSet());
    return nodes.get(0).settings().settings().stream()
        .filter(one -> !one.text().equals(one.setting().defaultText()))
        .filter(one -> !OWNED.contains(one.setting()) && !named.contains(one.setting().key()))
        .map(one -> one.setting().key() + "=" + one.text())
        .toList();
  }

  private static String keyOf(String flag) {
    return flag.split("=", 2)[0].strip();
  }

  /** Whether any node was ever started; until then the shape may still change. */
  boolean hasBegun() {
    return nodes.stream()
        .anyMatch(node -> Files.exists(node.dataDir()) || Files.exists(node.logFile()));
  }

  private String yaml(DevNode node, List<String> flags, Map<Setting<?>, Map<String, ?>> ofNodes) {
    Map<String, String> values = new LinkedHashMap<>();
    values.put(NodeConfig.NAME.key(), node.name());
    // Relative to the file, so that a cluster that is moved or copied uses its own data.
    values.put(NodeConfig.DATA_DIR.key(), node.dir().relativize(node.dataDir()).toString());
    values.put(HttpConfig.HOST.key(), node.node().http().host());
    values.put(HttpConfig.PORT.key(), Integer.toString(node.node().http().port()));
    values.put(RaftConfig.HOST.key(), node.node().raft().host());
    values.put(RaftConfig.PORT.key(), Integer.toString(node.node().raft().port()));
    ofNodes.keySet().stream()
        .filter(setting -> ofNodes.get(setting).containsKey(node.name()))
        .sorted(Comparator.comparing(Setting::key))
        .forEach(setting -> values.put(setting.key(), "" + ofNodes.get(setting).get(node.name())));
    values.put(
        ClusterConfig.INITIAL_NODES.key(),
        nodes.stream().map(one -> one.node().toString()).collect(Collectors.joining(",")));
    values.put(ClusterConfig.DATA_GROUPS.key(), Integer.toString(groups));
    for (String flag : flags) {
      String key = keyOf(flag);
      String value = flag.split("=", 2)[1].strip();
      // A flag's path starts at the working directory, but in the file it would start at the file.
      boolean path = !value.isEmpty() && Settings.find(key).orElseThrow().isPath();
      values.put(key, path ? Path.of(value).toAbsolutePath().toString() : value);
    }
    StringBuilder yaml =
        new StringBuilder("# Written by 'raftwood dev', which changes it at its next start.\n");
    values.forEach((key, value) ->
        yaml.append(key).append(": '").append(value.replace("'", "''")).append("'\n"));
    return yaml.toString();
  }

  /** Deletes the nodes' data, PID, log and configuration files, and nothing else. */
  void delete() {
    try {
      for (DevNode node : nodes) {
        DurableFiles.deleteTree(node.dataDir());
        Files.deleteIfExists(node.pidFile());
        Files.deleteIfExists(node.logFile());
      }
      for (DevNode node : nodes) {
        Files.deleteIfExists(node.configFile());
      }
    } catch (IOException e) {
      throw new CommandFailedException(
          ExitCode.FAILED, "cannot delete the old cluster: " + IoErrors.describe(e));
    }
  }
}
