package io.raftwood.cli.text;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.PrintableBytes;
import io.raftwood.json.JsonWriter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A named part of a result.
 *
 * @param name in JSON; in upper case the title of a column
 * @param bytes the value for {@link Output#raw}
 * @param text the value as a JSON literal; empty for a byte string
 */
public record Cell(String name, Bytes bytes, Optional<String> text) {
  public static Cell of(String name, Bytes bytes) {
    return new Cell(name, bytes, Optional.empty());
  }

  public static Cell of(String name, long number) {
    return literal(name, Long.toString(number));
  }

  public static Cell of(String name, boolean value) {
    return literal(name, Boolean.toString(value));
  }

  /** A token from a node, such as an ID. It must be printable ASCII without quotes. */
  public static Cell word(String name, String word) {
    return new Cell(name, Bytes.utf8(word), Optional.of('"' + word + '"'));
  }

  /** A missing value: null in JSON, otherwise a hyphen. */
  public static Cell none(String name) {
    return new Cell(name, Bytes.of('-'), Optional.of("null"));
  }

  private static Cell literal(String name, String text) {
    return new Cell(name, Bytes.utf8(text), Optional.of(text));
  }

  public String title() {
    return name.toUpperCase(Locale.ROOT);
  }

  /** The value as a table shows it. */
  public String shown() {
    return text.isPresent() ? bytes.toUtf8() : PrintableBytes.escaped(bytes);
  }

  /** The row as a JSON object and a newline. */
  public static String jsonLine(List<Cell> row) {
    JsonWriter json = new JsonWriter();
    for (Cell cell : row) {
      if (cell.text.isPresent()) {
        json.literal(cell.name, cell.text.get());
      } else {
        json.put(cell.name, cell.bytes);
      }
    }
    return json + "\n";
  }
}
