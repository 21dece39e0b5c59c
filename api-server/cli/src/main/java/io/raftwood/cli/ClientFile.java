package io.raftwood.cli;

import io.raftwood.cli.command.CommandFailedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The client configuration file: defaults for the endpoints and credentials, so that they need not
 * be typed with every command. Its keys are option names.
 */
final class ClientFile {
  private static final String OPTION = "--client-config";
  private static final String VARIABLE = "RAFTWOOD_CLIENT_CONFIG";
  private static final String HOME = "HOME";
  private static final Path USUAL = Path.of(".config", "raftwood", "client.yaml");

  /** Commands that use the file. Others have options of the same names with other meanings. */
  private static final Set<String> COMMANDS =
      Set.of("admin", "backup", "bench", "export", "import", "kv", "tree", "user", "wipe");

  private ClientFile() {}

  /**
   * The defaults by option name for the command in {@code args}; empty if there is no file.
   *
   * @throws CommandFailedException (usage) when the file cannot be used
   */
  static Map<String, String> values(Map<String, String> environment, String... args) {
    if (args.length == 0 || !COMMANDS.contains(args[0])) {
      return Map.of();
    }
    Optional<String> given = given(List.of(args));
    String named = given.isPresent() ? given.get() : environment.get(VARIABLE);
    if (named != null) {
      return ClientYaml.read(Path.of(named));
    }
    String home = environment.get(HOME);
    Path usual = home == null ? USUAL : Path.of(home).resolve(USUAL);
    return home != null && Files.exists(usual) ? ClientYaml.read(usual) : Map.of();
  }

  /** Finds the option before picocli parses the command line, since the file supplies defaults. */
  private static Optional<String> given(List<String> args) {
    int end = args.contains("--") ? args.indexOf("--") : args.size();
    for (int at = 0; at < end; at++) {
      if (args.get(at).startsWith(OPTION + "=")) {
        return Optional.of(args.get(at).substring(OPTION.length() + 1));
      }
      if (args.get(at).equals(OPTION) && at + 1 < end) {
        return Optional.of(args.get(at + 1));
      }
    }
    return Optional.empty();
  }
}
