package io.raftwood.bench.sweep;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * An operation of the sweep.
 *
 * @param needs what a server must have first, in this order
 * @param reconnects whether each operation opens a connection
 * @param forms the templates of its requests; a server gets the first whose protocol it has
 */
public record Line(
    String name,
    List<Integer> sizes,
    List<Data> needs,
    int connections,
    boolean reconnects,
    List<String> forms) {
  /**
   * What a line needs.
   *
   * @param amount the number of elements, {@code listen} or {@code ask}
   * @param forms the templates of its requests; a server gets the first that it accepts
   */
  public record Data(String name, String amount, List<String> forms) {}

  /** All lines of {@code lines.txt}, in its order. */
  public static List<Line> all() {
    Map<String, Data> data = new HashMap<>();
    List<Line> lines = new ArrayList<>();
    for (String row : table().lines().filter(row -> row.matches("[^#].*")).toList()) {
      List<String> cells =
          Stream.of(row.split("\\|")).map(cell -> cell.strip().translateEscapes()).toList();
      if (row.startsWith("data ")) {
        String name = cells.getFirst().substring("data ".length());
        data.put(name, new Data(name, cells.get(1), cells.subList(2, cells.size())));
      } else {
        lines.add(
            new Line(
                cells.getFirst(),
                words(cells.get(1)).map(Integer::valueOf).toList(),
                words(cells.get(2))
                    .map(need -> Objects.requireNonNull(data.get(need), need))
                    .toList(),
                Integer.parseInt(cells.get(3).replace(" new", "")),
                cells.get(3).endsWith(" new"),
                cells.subList(4, cells.size())));
      }
    }
    return List.copyOf(lines);
  }

  /** This line with other sizes and another number of connections. */
  public Line with(List<Integer> otherSizes, int otherConnections) {
    return new Line(name, otherSizes, needs, otherConnections, reconnects, forms);
  }

  private static Stream<String> words(String cell) {
    return Stream.of(cell.split(" ")).filter(word -> !word.isEmpty());
  }

  private static String table() {
    try (InputStream table = Line.class.getResourceAsStream("lines.txt")) {
      return new String(table.readAllBytes(), StandardCharsets.UTF_8).replaceAll("\n +", " ");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
