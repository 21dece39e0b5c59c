package io.raftwood.cli;

import io.raftwood.bytes.TextLines;
import io.raftwood.cli.command.CommandFailedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a user would else type with every command: where the cluster is, and who asks. Its keys are
 * names of options. Of YAML it may have pairs, lists and comments: a library for all of it would
 * cost a command more than its request does.
 */
final class ClientFile {
  private static final String OPTION = "--client-config";
  private static final String VARIABLE = "RAFTWOOD_CLIENT_CONFIG";
  private static final String HOME = "HOME";
  private static final Path USUAL = Path.of(".config", "raftwood", "client.yaml");
  private static final int LINE_BYTES_MAX = 1 << 16;

  /**
   * Commands that ask a cluster. Others have options of the same names that mean something else.
   */
  private static final Set<String> COMMANDS =
      Set.of("admin", "backup", "bench", "export", "import", "kv", "tree", "user", "wipe");

  /** Their relative paths start at the file. */
  private static final Set<String> FILES = Set.of("ca", "cert", "key", "password-file");

  private static final Set<String> KEYS =
      Set.of("endpoints", "user", "ca", "cert", "key", "password-file");

  private ClientFile() {}

  /**
   * Values by the options' names, for the command that {@code args} name; empty without a file.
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
      return read(Path.of(named));
    }
    String home = environment.get(HOME);
    Path usual = home == null ? USUAL : Path.of(home).resolve(USUAL);
    return home != null && Files.exists(usual) ? read(usual) : Map.of();
  }

  /** Made only if there is a file: nearly all commands do without. */
  private static final class Form {
    static final Pattern COMMENT = Pattern.compile("(^|\\s)#.*");
    static final Pattern PAIR = Pattern.compile("([A-Za-z-]+):(|\\s.*)");
    static final Pattern ITEM = Pattern.compile("\\s*-\\s+(.*)");
    static final Pattern QUOTES = Pattern.compile("[\"']");

    private Form() {}
  }

  /** Looked for before the command line is read, because it decides what options default to. */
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

  private static Map<String, String> read(Path file) {
    Map<String, String> values = new HashMap<>();
    String key = "";
    try (TextLines lines = TextLines.of(file, LINE_BYTES_MAX)) {
      for (Optional<String> next = lines.next(); next.isPresent(); next = lines.next()) {
        String line = Form.COMMENT.matcher(next.get()).replaceFirst("").stripTrailing();
        Matcher pair = Form.PAIR.matcher(line);
        Matcher item = Form.ITEM.matcher(line);
        if (pair.matches()) {
          key = known(file, lines.lines(), pair.group(1));
          values.put("--" + key, value(file, key, pair.group(2)));
        } else if (item.matches() && !key.isEmpty()) {
          String more = value(file, key, item.group(1));
          values.merge("--" + key, more, (all, one) -> all.isEmpty() ? one : all + "," + one);
        } else if (!line.isBlank()) {
          throw unusable(file, lines.lines(), "is not 'key: value'");
        }
      }
    }
    values.values().removeIf(String::isEmpty);
    return values;
  }

  private static String known(Path file, long line, String key) {
    if (!KEYS.contains(key)) {
      throw unusable(
          file,
          line,
          "unknown key '" + key + "'; allowed: " + String.join(", ", new TreeSet<>(KEYS)));
    }
    return key;
  }

  /** Without quotes, and without the brackets and blanks of a list. */
  private static String value(Path file, String key, String written) {
    String text = written.strip();
    if (text.startsWith("[") && text.endsWith("]")) {
      text = text.substring(1, text.length() - 1).replaceAll("\\s*,\\s*", ",").strip();
    }
    String bare = Form.QUOTES.matcher(text).replaceAll("");
    return bare.isEmpty() || !FILES.contains(key)
        ? bare
        : file.toAbsolutePath().resolveSibling(bare).toString();
  }

  private static CommandFailedException unusable(Path file, long line, String why) {
    return CommandFailedException.usage(file + ":" + line + ": " + why);
  }
}
