package io.raftwood.cli;

import java.util.ArrayList;
import java.util.List;

/**
 * The tokenizer of {@code kv shell}. Whitespace separates arguments, except within {@code '...'}
 * and {@code "..."}. Backslash escapes are kept and decoded later ({@code --encoding escaped}), so
 * that an argument can hold any bytes.
 */
final class ShellArguments {
  private final List<String> arguments = new ArrayList<>();
  private final StringBuilder argument = new StringBuilder();
  private boolean begun;
  private char quote;

  private ShellArguments() {}

  /**
   * The arguments of {@code line}; none if it is blank or a comment ({@code #} at its beginning).
   *
   * @throws IllegalArgumentException when a quote is not closed
   */
  static List<String> of(String line) {
    return line.strip().startsWith("#") ? List.of() : new ShellArguments().split(line);
  }

  private List<String> split(String line) {
    for (int i = 0; i < line.length(); i++) {
      char next = line.charAt(i);
      if (next == '\\' && i + 1 < line.length()) {
        argument.append(next).append(line.charAt(++i));
        begun = true;
      } else if (quote != 0) {
        quoted(next);
      } else if (next == '\'' || next == '"') {
        quote = next;
        begun = true;
      } else if (Character.isWhitespace(next)) {
        end();
      } else {
        argument.append(next);
        begun = true;
      }
    }
    if (quote != 0) {
      throw new IllegalArgumentException("a quote " + quote + " is not closed");
    }
    end();
    return arguments;
  }

  private void quoted(char next) {
    if (next == quote) {
      quote = 0;
    } else {
      argument.append(next);
    }
  }

  private void end() {
    if (begun) {
      arguments.add(argument.toString());
      argument.setLength(0);
      begun = false;
    }
  }
}
