package io.raftwood.cli.kv;

import io.raftwood.cli.command.CommandFailedException;
import java.util.List;
import picocli.CommandLine;

/** Integer arguments, which look like options when they are negative. */
final class IntegerArgument {
  private IntegerArgument() {}

  /** Makes the subcommands {@code names} of {@code line} accept -5 as an argument. */
  static CommandLine mayBeNegativeIn(CommandLine line, String... names) {
    line.getSubcommands().entrySet().stream()
        .filter(below -> List.of(names).contains(below.getKey()))
        .forEach(below -> below.getValue().setUnmatchedOptionsArePositionalParams(true));
    return line;
  }

  /**
   * Returns {@code name}, unless it is a misspelled option that picocli passed as an argument.
   *
   * @throws CommandFailedException (usage) when it looks like one
   */
  static String noOption(String name) {
    if (name.startsWith("-")) {
      throw CommandFailedException.usage(
          "unknown option '" + name + "'; give a name that begins with - with --encoding hex");
    }
    return name;
  }

  /**
   * {@code text} as a signed 64-bit number; {@code what} names it.
   *
   * @throws CommandFailedException (usage) if it is malformed
   */
  static long of(String what, String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw CommandFailedException.usage(
          what + ": '" + text + "' is not an integer within -2^63..2^63-1");
    }
  }

  /**
   * The two numbers in {@code FROM:TO}.
   *
   * @throws CommandFailedException (usage) when {@code text} has another form
   */
  static long[] pair(String what, String form, String text) {
    int colon = text.indexOf(':');
    if (colon < 0) {
      throw CommandFailedException.usage(what + ": '" + text + "' is not " + form);
    }
    return new long[] {of(what, text.substring(0, colon)), of(what, text.substring(colon + 1))};
  }
}
