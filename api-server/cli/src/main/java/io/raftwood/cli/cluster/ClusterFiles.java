package io.raftwood.cli.cluster;

import io.raftwood.bytes.IoErrors;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The layout of the directory that {@code raftwood cluster new} writes.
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

  /** The CA's directory, which the operator should move elsewhere. */
  Path authority() {
    return directory.resolve("ca");
  }

  Path node(String name) {
    return directory.resolve("nodes").resolve(name);
  }

  /** The directory for clients. */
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
    } catch (NoSuchFileException e) {
      // A missing directory is reported like an empty one.
    } catch (IOException e) {
      throw new CommandFailedException(ExitCode.FAILED, "cannot read " + IoErrors.describe(e));
    }
    throw new CommandFailedException(
        ExitCode.FAILED,
        directory + " was not written by 'raftwood cluster new': it has no nodes/");
  }
}
