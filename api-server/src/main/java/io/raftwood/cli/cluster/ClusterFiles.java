package io.raftwood.cli.cluster;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * What lies where in the directory of a cluster.
 *
 * @param directory as the user named it
 */
record ClusterFiles(Path directory) {
  static final String AUTHORITY = "ca.crt";
  static final String AUTHORITY_KEY = "ca.key";
  static final String NODE = "node.crt";
  static final String NODE_KEY = "node.key";
  static final String CONFIGURATION = "raftwood.yaml";
  static final String CLIENT = "client.crt";
  static final String CLIENT_KEY = "client.key";
  static final String CLIENT_CONFIGURATION = "client.yaml";

  /** The authority, whose key is kept elsewhere later. */
  Path authority() {
    return directory.resolve("ca");
  }

  /** What the node called {@code name} gets. */
  Path node(String name) {
    return directory.resolve("nodes").resolve(name);
  }

  /** What those get who ask the cluster. */
  Path client() {
    return directory.resolve("client");
  }

  /**
   * The names of all nodes, in order.
   *
   * @throws CommandFailedException when there are none
   */
  List<String> nodes() {
    try (Stream<Path> nodes = Files.list(directory.resolve("nodes"))) {
      List<String> names =
          nodes
              .filter(Files::isDirectory)
              .map(node -> node.getFileName().toString())
              .sorted()
              .toList();
      if (!names.isEmpty()) {
        return names;
      }
    } catch (IOException e) {
      // As if it were empty.
    }
    throw new CommandFailedException(
        ExitCode.FAILED,
        directory + " was not written by 'raftwood cluster new': it has no nodes/");
  }
}
