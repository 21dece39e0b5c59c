package io.raftwood.cli;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.server.config.ConfigException;
import io.raftwood.server.config.YamlTree;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** The parser of a {@link ClientFile}. Separate, so that a command without one loads no YAML. */
final class ClientYaml {
  private static final List<String> KEYS =
      List.of("ca", "cert", "endpoints", "key", "password-file", "user");

  /** Keys whose values are paths, which are resolved against the file's directory. */
  private static final Set<String> FILES = Set.of("ca", "cert", "key", "password-file");

  private final Path file;

  private ClientYaml(Path file) {
    this.file = file;
  }

  /**
   * The values of {@code file} by option name.
   *
   * @throws CommandFailedException (usage) when it cannot be used
   */
  static Map<String, String> read(Path file) {
    try {
      return YamlTree.of(file).map(new ClientYaml(file)::values).orElse(Map.of());
    } catch (ConfigException e) {
      throw CommandFailedException.usage(e.getMessage());
    }
  }

  private Map<String, String> values(Node root) {
    if (root instanceof ScalarNode scalar && scalar.getValue().isEmpty()) {
      return Map.of();
    }
    if (!(root instanceof MappingNode mapping)) {
      throw unusable(root, "is not 'key: value'");
    }
    Map<String, String> values = new HashMap<>();
    for (NodeTuple pair : mapping.getValue()) {
      String key = scalar(pair.getKeyNode());
      if (!KEYS.contains(key)) {
        throw unusable(
            pair.getKeyNode(), "unknown key '" + key + "'; allowed: " + String.join(", ", KEYS));
      }
      String text = text(pair.getValueNode());
      boolean path = FILES.contains(key) && !text.isEmpty();
      values.put("--" + key, path ? file.toAbsolutePath().resolveSibling(text).toString() : text);
    }
    values.values().removeIf(String::isEmpty);
    return values;
  }

  /** Joins a YAML list with commas, as on the command line. */
  private String text(Node node) {
    return node instanceof SequenceNode list
        ? list.getValue().stream().map(this::scalar).collect(Collectors.joining(","))
        : scalar(node);
  }

  private String scalar(Node node) {
    if (node instanceof ScalarNode scalar) {
      return scalar.getValue().strip();
    }
    throw unusable(node, "expected a single value");
  }

  private CommandFailedException unusable(Node node, String why) {
    return CommandFailedException.usage(
        file + ":" + (node.getStartMark().getLine() + 1) + ": " + why);
  }
}
