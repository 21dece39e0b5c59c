package io.raftwood.cli.kv;

import io.raftwood.cli.command.CommandFailedException;
import java.util.List;
import picocli.CommandLine;

/** Whole numbers as arguments; they may be negative, and so look like options. */
final class IntegerArgument {
  private IntegerArgument() {}

  /**
   * Has those of the commands {@code names} that are below {@code line} take -5 for an argument.
   */
  static CommandLine mayBeNegativeIn(CommandLine line, String... names) {
    line.getSubcommands().entrySet().stream()
        .filter(below -> List.of(names).contains(below.getKey()))
        .forEach(below -> below.getValue().setUnmatchedOptionsArePositionalParams(true));
    return line;
  }

  /**
   * {@code name}, which is no misspelled option: those are not told apart from arguments any more.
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
   * @throws CommandFailedException (usage) when it is none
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
