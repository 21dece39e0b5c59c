package io.raftwood.it;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One node's files: configuration, data, log.
 *
 * @param name the node's name
 * @param directory of all of them
 * @param httpPort loopback port of the HTTP API
 * @param raftPort loopback port of Raft
 */
public record NodeFiles(String name, Path directory, int httpPort, int raftPort) {
  private static final String HOST = "127.0.0.1";
  private static final int LOG_LINES_SHOWN = 60;

  /**
   * Writes the configurations of all nodes of {@code spec} below {@code directory}.
   *
   * @param ports of HTTP and Raft for each node
   */
  static List<NodeFiles> configure(ClusterSpec spec, Path directory, List<Integer> ports)
      throws IOException {
    List<NodeFiles> nodes = new ArrayList<>();
    for (int i = 0; i < spec.nodes(); i++) {
      String name = "n" + (i + 1);
      nodes.add(
          new NodeFiles(name, directory.resolve(name), ports.get(2 * i), ports.get(2 * i + 1)));
    }
    for (NodeFiles node : nodes) {
      node.writeConfig(spec, nodes);
    }
    return nodes;
  }

  /** The data directory. */
  public Path data() {
    return directory.resolve("data");
  }

  /** Everything that the node's processes printed. */
  public Path log() {
    return directory.resolve("log");
  }

  /** The configuration file. */
  public Path config() {
    return directory.resolve("server.yaml");
  }

  /** Where the HTTP API is. */
  public InetSocketAddress http() {
    return new InetSocketAddress(HOST, httpPort);
  }

  /** Writes the configuration of this node in a cluster of {@code all}. */
  public void writeConfig(ClusterSpec spec, List<NodeFiles> all) throws IOException {
    Files.createDirectories(directory);
    Map<String, String> settings = new TreeMap<>(spec.settings());
    settings.put("node.name", name);
    settings.put("node.data-dir", "'" + data() + "'");
    settings.put("http.host", HOST);
    settings.put("http.port", Integer.toString(httpPort));
    settings.put("raft.host", HOST);
    settings.put("raft.port", Integer.toString(raftPort));
    settings.put("cluster.data-groups", Integer.toString(spec.dataGroups()));
    List<String> lines = new ArrayList<>();
    String section = "";
    for (Map.Entry<String, String> setting : settings.entrySet()) {
      String[] names = setting.getKey().split("\\.", 2);
      if (!names[0].equals(section)) {
        section = names[0];
        lines.add(section + ":");
        if (section.equals("cluster")) {
          lines.addAll(initialNodes(all));
        }
      }
      lines.add("  " + names[1] + ": " + setting.getValue());
    }
    Files.write(config(), lines);
  }

  private static List<String> initialNodes(List<NodeFiles> all) {
    List<String> lines = new ArrayList<>(List.of("  initial-nodes:"));
    for (NodeFiles node : all) {
      lines.add("    - name: " + node.name());
      lines.add("      http: '" + HOST + ":" + node.httpPort() + "'");
      lines.add("      raft: '" + HOST + ":" + node.raftPort() + "'");
    }
    return lines;
  }

  /** The log's last lines, with a heading. */
  public String logTail() {
    try {
      List<String> lines = logLines();
      int first = Math.max(0, lines.size() - LOG_LINES_SHOWN);
      return "--- " + name + "\n" + String.join("\n", lines.subList(first, lines.size())) + "\n";
    } catch (UncheckedIOException e) {
      return "--- " + name + ": no log: " + e.getMessage() + "\n";
    }
  }

  /** Every line of the log. */
  public List<String> logLines() {
    try {
      return Files.isRegularFile(log()) ? Files.readAllLines(log()) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The size of the data directory, with each hard link counted. */
  public long dataBytes() {
    return bytes(data().toFile());
  }

  /** A file that is deleted meanwhile counts as empty. */
  private static long bytes(File file) {
    File[] children = file.listFiles();
    return children == null ? file.length() : Stream.of(children).mapToLong(NodeFiles::bytes).sum();
  }

  /** Deletes the data directory. */
  public void wipe() throws IOException {
    if (Files.exists(data())) {
      try (Stream<Path> files = Files.walk(data())) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }

  /**
   * The size of the data files whose relative paths match. Hard links count once, and files that
   * vanish meanwhile not at all.
   */
  public long bytes(String pattern) throws IOException {
    Path root = data();
    Map<Object, Long> sizes = new HashMap<>();
    Files.walkFileTree(
        root,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (root.relativize(file).toString().matches(pattern)) {
              sizes.put(attributes.fileKey(), attributes.size());
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException failure) {
            return FileVisitResult.CONTINUE;
          }
        });
    return sizes.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Copies the data directory to {@code target}, which must not exist; the node must not run. */
  public void copyData(Path target) throws IOException {
    copy(data(), target);
  }

  /** Replaces the data directory by a copy of {@code source}; the node must not run. */
  public void restoreData(Path source) throws IOException {
    wipe();
    copy(source, data());
  }

  public static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file).toString()));
      }
    }
  }
}
