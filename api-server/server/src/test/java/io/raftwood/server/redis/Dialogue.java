package io.raftwood.server.redis;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a client sends and what it is told; text is ISO 8859-1.
 *
 * @param closed whether the server closes the connection behind the last reply
 */
public record Dialogue(String name, String sent, String replies, boolean closed) {
  private static final List<String> FILES =
      List.of(
          "dialogues.txt",
          "transactions.txt",
          "scripts.txt",
          "lua-scripts.txt",
          "tools.txt",
          "hashes-and-sets.txt",
          "sorted-sets.txt",
          "bitmaps.txt",
          "streams.txt",
          "generic-commands.txt");

  private static final Pattern ESCAPE = Pattern.compile("\\\\(x[0-9a-f]{2}|.)");

  /** Those of all {@link #FILES}; the first one says what they hold. */
  public static List<Dialogue> all() {
    return FILES.stream().flatMap(file -> read(file).stream()).toList();
  }

  public static List<Dialogue> read(String file) {
    try (InputStream in = Dialogue.class.getResourceAsStream(file)) {
      String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      List<Dialogue> all = new ArrayList<>();
      for (String part : text.split("\n== ")) {
        if (!part.startsWith("#")) {
          all.add(parse(part));
        }
      }
      return all;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Dialogue parse(String text) {
    List<String> lines = text.lines().toList();
    return new Dialogue(
        lines.get(0), joined(lines, "> "), joined(lines, "< "), lines.contains("closed"));
  }

  private static String joined(List<String> lines, String mark) {
    StringBuilder joined = new StringBuilder();
    lines.stream()
        .filter(line -> line.startsWith(mark))
        .forEach(line -> joined.append(unescaped(line.substring(mark.length()))));
    return joined.toString();
  }

  private static String unescaped(String text) {
    return ESCAPE
        .matcher(text)
        .replaceAll(found -> Matcher.quoteReplacement(meaning(found.group(1))));
  }

  private static String meaning(String escape) {
    return switch (escape.charAt(0)) {
      case 'r' -> "\r";
      case 'n' -> "\n";
      case 'x' -> "" + (char) Integer.parseInt(escape.substring(1), 16);
      default -> escape;
    };
  }

  @Override
  public String toString() {
    return name;
  }
}
