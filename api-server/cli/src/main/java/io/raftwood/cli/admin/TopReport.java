package io.raftwood.cli.admin;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.PrintableBytes;
import io.raftwood.cli.node.TextTable;
import io.raftwood.server.config.Units;
import io.raftwood.server.response.KeySizesResponse;
import io.raftwood.server.response.KeySizesResponse.Container;
import io.raftwood.server.response.KeySizesResponse.Containers;
import io.raftwood.server.response.TopResponse;
import io.raftwood.server.response.TopResponse.Row;
import io.raftwood.server.response.TopResponse.Subject;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The responses of {@code /admin/top} and {@code /admin/sizes} as tables. */
final class TopReport {
  static final String ESTIMATED = "~ is estimated from a sample";

  private TopReport() {}

  static String requests(TopResponse top) {
    int width = top.keys().stream().mapToInt(row -> place(row).length()).reduce(5, Math::max);
    String placed = "%-" + width + "s  %s";
    return String.join(
        "\n",
        costs(top, top.nodes(), TopReport::name, "NODE"),
        costs(top, top.apis(), TopReport::name, "API"),
        costs(top, top.databases(), row -> database(row.subject()), "DATABASE"),
        costs(top, top.users(), row -> name(row).isEmpty() ? "-" : name(row), "USER"),
        costs(
            top,
            top.keys(),
            row -> placed.formatted(place(row), name(row)),
            placed.formatted("IN", "KEY")));
  }

  private static String costs(
      TopResponse top, List<Row> rows, Function<Row, String> subject, String title) {
    double seconds = (double) top.seconds();
    long all = top.apis().stream().mapToLong(Row::requests).sum();
    // Wide enough for any figure, so that the columns of all tables line up.
    String line = "%10s %7s %11s %11s %12s  %s\n";
    StringBuilder text =
        new StringBuilder(line.formatted("REQUESTS/S", "SHARE", "IN/S", "OUT/S", "TIME/S", title));
    for (Row row : rows) {
      text.append(
          line.formatted(
              decimal(row.requests() / seconds),
              share(row.requests(), all),
              Units.roundBytes(Math.round(row.bytesIn() / seconds)),
              Units.roundBytes(Math.round(row.bytesOut() / seconds)),
              decimal(row.micros() / 1000.0 / seconds) + " ms",
              subject.apply(row)));
    }
    return text.toString();
  }

  private static String place(Row key) {
    String database = "db " + database(key.subject());
    if (key.kind().equals("key")) {
      return database;
    }
    return key.subject().database().orElse(0) == 0 ? key.kind() : database + " " + key.kind();
  }

  /** The result of a scan under {@code prefix}. */
  static String sizes(KeySizesResponse scan, Bytes prefix) {
    TextTable prefixes = new TextTable("SIZE", "SHARE", "KEYS", "DB", "PREFIX");
    for (KeySizesResponse.Prefix row : scan.prefixes()) {
      prefixes.add(
          Units.roundBytes(row.bytes()),
          share(row.bytes(), scan.bytes()),
          row.keys(),
          database(row.subject()),
          bytes(row.subject()).equals(prefix) ? "(no separator)" : name(row.subject()));
    }
    TextTable keys = new TextTable("SIZE", "SHARE", "DB", "KEY");
    for (KeySizesResponse.Key row : scan.largest()) {
      keys.add(
          Units.roundBytes(row.bytes()),
          share(row.bytes(), scan.bytes()),
          database(row.subject()),
          name(row.subject()));
    }
    return prefixes
        + "\n"
        + keys
        + "\n"
        + largest(scan, scan.tables(), "RECORDS", "TABLE")
        + largest(scan, scan.trees(), "ENTRIES", "TREE")
        + total(scan);
  }

  private static String largest(
      KeySizesResponse scan, Optional<Containers> found, String items, String kind) {
    List<Container> rows = found.map(Containers::largest).orElse(List.of());
    TextTable table = new TextTable("SIZE", "SHARE", items, "DB", kind);
    for (Container row : rows) {
      table.add(
          size(row.bytes(), row.estimated()),
          share(row.bytes(), scan.bytes()),
          row.records(),
          database(row.subject()),
          name(row.subject()));
    }
    return rows.isEmpty() ? "" : table + "\n";
  }

  static String size(long bytes, boolean estimated) {
    return (estimated ? "~" : "") + Units.roundBytes(bytes);
  }

  private static String counted(String kind, Optional<Containers> found) {
    return found
        .filter(all -> all.count() > 0)
        .map(
            all -> ", %s: %d (%s)".formatted(kind, all.count(), size(all.bytes(), all.estimated())))
        .orElse("");
  }

  /** What a scan has found so far. */
  static String total(KeySizesResponse scan) {
    boolean estimated =
        Stream.of(scan.tables(), scan.trees())
            .flatMap(Optional::stream)
            .anyMatch(Containers::estimated);
    return "keys: "
        + scan.keys()
        + counted("tables", scan.tables())
        + counted("trees", scan.trees())
        + ", size: "
        + size(scan.bytes(), estimated)
        + (scan.unmeasured() > 0 ? ", too large to measure: " + scan.unmeasured() : "")
        + (scan.pruned() ? "; the figures of prefixes are lower bounds" : "")
        + (estimated ? "; " + ESTIMATED : "");
  }

  private static String share(long part, long whole) {
    return decimal(100.0 * part / Math.max(1, whole)) + "%";
  }

  private static String decimal(double number) {
    return String.format(Locale.ROOT, "%.1f", number);
  }

  private static String database(Subject subject) {
    return subject.database().map(String::valueOf).orElse("-");
  }

  private static String name(Row row) {
    return name(row.subject());
  }

  private static String name(Subject subject) {
    return PrintableBytes.escaped(bytes(subject)) + (subject.cut().orElse(false) ? "..." : "");
  }

  private static Bytes bytes(Subject subject) {
    return subject
        .name()
        .map(Bytes::utf8)
        .orElseGet(() -> Bytes.wrap(Base64.getDecoder().decode(subject.nameBase64().orElse(""))));
  }
}
