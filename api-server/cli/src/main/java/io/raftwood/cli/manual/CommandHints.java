package io.raftwood.cli.manual;

import io.raftwood.server.config.KeySuggestion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.UnmatchedArgumentException;

/** "Did you mean" suggestions for an unknown command. */
public final class CommandHints {
  private static final int SHOWN_MAX = 3;
  private static final int DISTANCE_MAX = 2;

  /** Command names of other stores and tools, with their equivalents here. */
  private static final Map<String, List<String>> USUAL_WORDS =
      Map.ofEntries(
          Map.entry("start", List.of("dev --detach", "server --config FILE")),
          Map.entry("run", List.of("dev", "server --config FILE")),
          Map.entry("up", List.of("dev --detach")),
          Map.entry("down", List.of("dev stop")),
          Map.entry("ps", List.of("dev status")),
          Map.entry("status", List.of("admin status", "dev status")),
          Map.entry("health", List.of("admin status")),
          Map.entry("nodes", List.of("admin nodes list")),
          Map.entry("groups", List.of("admin groups list")),
          Map.entry("users", List.of("user list")),
          Map.entry("restore", List.of("backup restore")),
          Map.entry("shell", List.of("kv shell")),
          Map.entry("set", List.of("kv put")),
          Map.entry("get", List.of("kv get", "tree get")),
          Map.entry("del", List.of("kv del")),
          Map.entry("delete", List.of("kv del")),
          Map.entry("rm", List.of("kv del")),
          Map.entry("remove", List.of("kv del")),
          Map.entry("exists", List.of("kv exist")),
          Map.entry("list", List.of("kv keys", "tree list")),
          Map.entry("ls", List.of("kv keys", "tree list")),
          Map.entry("scan", List.of("kv keys")),
          Map.entry("incr", List.of("kv hash incr")),
          Map.entry("hget", List.of("kv hash get")),
          Map.entry("hset", List.of("kv hash set")),
          Map.entry("sadd", List.of("kv set add")),
          Map.entry("zadd", List.of("kv zset add")),
          Map.entry("help", List.of("--help")));

  private CommandHints() {}

  /** The message with suggestions, if {@code e} is about an unknown command. */
  public static Optional<String> of(UnmatchedArgumentException e) {
    CommandLine at = e.getCommandLine();
    if (e.getUnmatched().isEmpty() || e.isUnknownOption() || at.getSubcommands().isEmpty()) {
      return Optional.empty();
    }
    String word = e.getUnmatched().get(0);
    List<String> meant = meant(at, word);
    return Optional.of(
        "there is no command '"
            + word
            + "'"
            + (meant.isEmpty()
                ? ""
                : "\nDid you mean "
                    + meant.stream()
                        .limit(SHOWN_MAX)
                        .map(command -> "'" + command + "'")
                        .collect(Collectors.joining(" or "))
                    + "?"));
  }

  private static List<String> meant(CommandLine at, String word) {
    String here = at.getCommandSpec().qualifiedName();
    String program = at.getCommandSpec().root().name() + " ";
    if (here.equals(program + "kv set")) {
      // In other stores "set" stores a value.
      return List.of(program + "kv put " + word);
    }
    List<String> near =
        at.getSubcommands().keySet().stream()
            .filter(
                name -> KeySuggestion.distance(name, word) <= Math.min(DISTANCE_MAX, most(word)))
            .sorted(Comparator.comparingInt(name -> KeySuggestion.distance(name, word)))
            .map(name -> here + " " + name)
            .toList();
    List<String> usual =
        USUAL_WORDS.getOrDefault(word, List.of()).stream()
            .map(command -> program + command)
            .filter(command -> command.startsWith(here))
            .toList();
    return !usual.isEmpty() ? usual : !near.isEmpty() ? near : below(at, word);
  }

  /** The tolerated edit distance: one for every three letters. */
  private static int most(String word) {
    return word.length() / 3;
  }

  /** The least deeply nested subcommands of {@code top} that are called {@code word}. */
  private static List<String> below(CommandLine top, String word) {
    List<CommandLine> level = List.of(top);
    while (!level.isEmpty()) {
      List<CommandLine> next = new ArrayList<>();
      level.forEach(line -> next.addAll(ManPage.children(line)));
      List<String> found =
          next.stream()
              .map(CommandLine::getCommandSpec)
              .filter(spec -> spec.name().equals(word))
              .map(CommandLine.Model.CommandSpec::qualifiedName)
              .toList();
      if (!found.isEmpty()) {
        return found;
      }
      level = next;
    }
    return List.of();
  }
}
