package io.raftwood.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The tokenizer of {@code kv shell}. Whitespace separates arguments, except within {@code '...'}
 * and {@code "..."}. Within single quotes a backslash is an ordinary character. Elsewhere its
 * escape is kept and decoded later ({@code --encoding escaped}), so that an argument can hold any
 * bytes.
 */
final class ShellArguments {
  /** The options whose values are no bytes of a record, and so are not decoded. */
  private static final Pattern TEXT_OPTION = Pattern.compile("-f|--(file|exec|idempotency-key)");

  private final boolean forDecoding;
  private final List<String> arguments = new ArrayList<>();
  private final StringBuilder argument = new StringBuilder();
  private boolean begun;
  private boolean hasEscapes;
  private char quote;

  private ShellArguments(boolean forDecoding) {
    this.forDecoding = forDecoding;
  }

  /**
   * The arguments of {@code line}; none if it is blank or a comment ({@code #} at its beginning).
   *
   * @throws IllegalArgumentException when a quote is not closed
   */
  static List<String> of(String line) {
    return line.strip().startsWith("#") ? List.of() : new ShellArguments(false).split(line);
  }

  /** The arguments of the command in {@code line}, with their encoding unless it names one. */
  static List<String> withEncoding(String line) {
    ShellArguments typed = new ShellArguments(false);
    List<String> words = typed.split(line);
    if (words.stream().anyMatch(word -> word.startsWith("--encoding"))) {
      return words;
    }
    if (typed.hasEscapes) {
      words = new ShellArguments(true).split(line);
    }
    int end = words.indexOf("--");
    words.addAll(
        end < 0 ? words.size() : end, List.of("--encoding", typed.hasEscapes ? "escaped" : "utf8"));
    return words;
  }

  private List<String> split(String line) {
    for (int i = 0; i < line.length(); i++) {
      char next = line.charAt(i);
      if (next == '\\' && quote != '\'') {
        argument.append(line, i, Math.min(i + 2, line.length()));
        i++;
        begun = true;
        hasEscapes = true;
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
    } else if (next == '\\' && forDecoding && !isText()) {
      argument.append("\\\\");
    } else {
      argument.append(next);
    }
  }

  private boolean isText() {
    return TEXT_OPTION.matcher(argument).lookingAt() && !arguments.contains("--")
        || !arguments.isEmpty() && TEXT_OPTION.matcher(arguments.getLast()).matches();
  }

  private void end() {
    if (begun) {
      arguments.add(argument.toString());
      argument.setLength(0);
      begun = false;
    }
  }
}
