package io.raftwood.server.http.call;

import io.raftwood.server.client.Outcome;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The outcome table, the only source of statuses: the response for each outcome of each endpoint,
 * in both modes. Read from the resource {@code outcomes.tsv}. Immutable, thread-safe.
 */
public final class OutcomeTable {
  private static final String RESOURCE = "outcomes.tsv";
  private static final int COLUMNS = 9;

  private final Map<OutcomeGroup, Map<Outcome, OutcomeRow>> rows;

  private OutcomeTable(Map<OutcomeGroup, Map<Outcome, OutcomeRow>> rows) {
    this.rows = rows;
  }

  /**
   * Loads one mode of the table.
   *
   * @throws IllegalStateException when the table is not complete and free of contradictions
   */
  public static OutcomeTable load(boolean strict) {
    return of(lines(), strict);
  }

  /** What {@code outcome} looks like at {@code endpoints}. */
  public OutcomeRow row(OutcomeGroup endpoints, Outcome outcome) {
    return rows.get(endpoints).get(outcome);
  }

  /** The table's lines without comments and empty lines. */
  static List<String> lines() {
    try (InputStream in = OutcomeTable.class.getResourceAsStream(RESOURCE);
        BufferedReader reader =
            new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
      return reader.lines().filter(line -> !line.isBlank() && !line.startsWith("#")).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(RESOURCE + " cannot be read", e);
    }
  }

  /** Builds one mode of a table from its lines. */
  static OutcomeTable of(List<String> lines, boolean strict) {
    Map<OutcomeGroup, Map<Outcome, OutcomeRow>> named = new EnumMap<>(OutcomeGroup.class);
    Map<Outcome, OutcomeRow> others = new EnumMap<>(Outcome.class);
    for (OutcomeGroup endpoints : OutcomeGroup.values()) {
      named.put(endpoints, new EnumMap<>(Outcome.class));
    }
    for (String line : lines) {
      String[] cells = line.split("\t", -1);
      if (cells.length != COLUMNS && cells.length != COLUMNS + 1) {
        throw new IllegalStateException("neither 9 nor 10 columns: " + line);
      }
      if (appliesTo(cells[2], strict)) {
        Outcome outcome = Outcome.valueOf(constant(cells[1]));
        for (Map<Outcome, OutcomeRow> target : targets(cells[0], named, others)) {
          if (target.put(outcome, row(cells)) != null) {
            throw new IllegalStateException("a second row for " + line);
          }
        }
      }
    }
    return new OutcomeTable(completed(named, others));
  }

  private static Map<OutcomeGroup, Map<Outcome, OutcomeRow>> completed(
      Map<OutcomeGroup, Map<Outcome, OutcomeRow>> named, Map<Outcome, OutcomeRow> others) {
    for (OutcomeGroup endpoints : OutcomeGroup.values()) {
      for (Outcome outcome : Outcome.values()) {
        OutcomeRow fallback = others.get(outcome);
        if (fallback != null) {
          named.get(endpoints).putIfAbsent(outcome, fallback);
        } else if (!named.get(endpoints).containsKey(outcome)) {
          throw new IllegalStateException("no row for " + endpoints + " " + outcome);
        }
      }
    }
    return named;
  }

  private static boolean appliesTo(String mode, boolean strict) {
    switch (mode) {
      case "both":
        return true;
      case "default":
        return !strict;
      case "strict":
        return strict;
      default:
        throw new IllegalStateException("not a mode: " + mode);
    }
  }

  private static List<Map<Outcome, OutcomeRow>> targets(
      String text,
      Map<OutcomeGroup, Map<Outcome, OutcomeRow>> named,
      Map<Outcome, OutcomeRow> others) {
    if (text.equals("*")) {
      return List.of(others);
    }
    List<Map<Outcome, OutcomeRow>> targets = new ArrayList<>();
    Arrays.stream(text.split(","))
        .forEach(endpoints -> targets.add(named.get(OutcomeGroup.valueOf(constant(endpoints)))));
    return targets;
  }

  private static OutcomeRow row(String[] cells) {
    return new OutcomeRow(
        cells[3].equals("abort") ? 0 : Integer.parseInt(cells[3]),
        cells[4],
        OutcomeRow.Body.valueOf(constant(cells[5])),
        OutcomeRow.Version.valueOf(constant(cells[6])),
        cells[7].equals("-") ? "" : cells[7],
        cells.length > COLUMNS ? cells[COLUMNS] : "",
        cells[8].equals("close"));
  }

  private static String constant(String token) {
    return token.toUpperCase(Locale.ROOT).replace('-', '_');
  }
}
