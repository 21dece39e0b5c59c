package io.raftwood.bench.torture.cluster;

import io.raftwood.bench.torture.machine.CallFaults;
import io.raftwood.bench.torture.network.NodePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One node's name, address and files.
 *
 * @param name {@code n1}, {@code n2}, ...
 * @param address where it listens
 * @param directory of its configuration and log
 * @param disk where its data directory is
 */
record TortureNode(String name, NodePorts address, Path directory, Path disk) {
  /** The setting whose value differs from node to node. */
  private static final String REDIS_PORT = "redis.port";

  private static final int LINES_SHOWN = 15;

  Path config() {
    return directory.resolve("server.yaml");
  }

  Path data() {
    return disk.resolve("data");
  }

  /** The file that sets the node's wall clock, if clocks can be faked. */
  Path clock() {
    return directory.resolve("clock");
  }

  /** The file that sets the faults of the node's calls, if these can be intercepted. */
  Path calls() {
    return directory.resolve("calls");
  }

  Path log() {
    return directory.resolve("server.log");
  }

  /** Writes the configuration of this node as a member of {@code all}. */
  void write(ClusterShape shape, List<TortureNode> all) throws IOException {
    Files.createDirectories(directory);
    Map<String, String> values = new TreeMap<>(shape.settings());
    values.put("node.name", name);
    values.put("node.data-dir", data().toAbsolutePath().toString());
    values.put("http.host", address.host());
    values.put("http.port", Integer.toString(address.httpPort()));
    values.put("raft.host", raftHost(shape));
    values.put("raft.port", Integer.toString(address.raftPort()));
    // Only if the run has asked for it.
    values.computeIfPresent(REDIS_PORT, (name, any) -> Integer.toString(address.redisPort()));
    values.put("cluster.data-groups", Integer.toString(shape.groups()));
    values.put(
        "cluster.initial-nodes",
        all.stream().map(one -> one.member(shape)).collect(Collectors.joining(",")));
    if (shape.tls()) {
      values.putAll(Certificates.SETTINGS);
    }
    StringBuilder yaml = new StringBuilder("# Written by 'raftwood torture'.\n");
    values.forEach((key, value) ->
        yaml.append(key).append(": '").append(value.replace("'", "''")).append("'\n"));
    Files.writeString(config(), yaml);
  }

  private String raftHost(ClusterShape shape) {
    return shape.hostNames() ? CallFaults.hostName(address.host()) : address.host();
  }

  private String member(ClusterShape shape) {
    return name + "=" + address.httpText() + "/" + raftHost(shape) + ":" + address.raftPort();
  }

  /**
   * The last match of {@code what} in the log after offset {@code start}, to the end of its line.
   */
  Optional<String> lastLine(Pattern what, long start) {
    return new NodeLog(log(), start)
        .find(what).stream().map(MatchResult::group).reduce((first, second) -> second);
  }

  /** The last lines of the log, with a heading. */
  String logTail() {
    try {
      List<String> lines = Files.readAllLines(log(), StandardCharsets.ISO_8859_1);
      int first = Math.max(0, lines.size() - LINES_SHOWN);
      return "--- " + name + "\n" + String.join("\n", lines.subList(first, lines.size())) + "\n";
    } catch (IOException e) {
      return "--- " + name + ": no log: " + e.getMessage() + "\n";
    }
  }
}
