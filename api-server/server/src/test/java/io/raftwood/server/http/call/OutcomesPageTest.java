package io.raftwood.server.http.call;

import io.raftwood.fixtures.GeneratedPage;
import io.raftwood.server.http.TestServer;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the reference of outcomes from the routes and {@code outcomes.tsv}. */
class OutcomesPageTest {
  private static final String PAGE =
      """
      # Table of outcomes

      `OutcomesPageTest` generates this page from the code. Do not edit it by hand.

      The HTTP response for every outcome of a request. [Outcomes of requests](../api/outcomes.md) says what a client
      should do about each.

      ## Classes of endpoints

      | class | endpoints |
      |---|---|
      %s
      ## Outcomes

      *others* means all classes without a row of their own. `default` and `strict` are the
      [two modes](../api/outcomes.md#how-input-is-parsed). In `Error`, `{}` stands for the offending parameter, header,
      field, limit or part of the request. The status `abort` means that there is no response. The body is empty unless
      the column *also* names one:

      | also | meaning |
      |---|---|
      | body | the endpoint's normal body |
      | html | a short error page |
      | fail | [a DT error response](../api/dt.md#responses) |
      | pair, versions | the values and the versions of [two replicas](../api/replicas.md#comparisons) |
      | [`Sync`](../api/replicas.md#sync), [`Fail`](../api/hustdb.md#the-cache) | that header, while a replica lags |
      | close | the connection is closed |

      | outcome | endpoints | status | `Error` | also |
      |---|---|---|---|---|
      %s\
      """;

  @Test
  void thePageIsCurrent() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings())) {
      GeneratedPage.assertCurrent(
          "docs/reference/outcomes.md", PAGE.formatted(classes(server.routes()), outcomes()));
    }
  }

  private static String classes(Collection<Route> routes) {
    StringBuilder table = new StringBuilder();
    for (OutcomeGroup group : OutcomeGroup.values()) {
      String paths =
          routes.stream()
              .filter(route -> route.family() == group)
              .map(route -> shortened(route, routes))
              .distinct()
              .sorted()
              .collect(Collectors.joining(" ", "`", "`"));
      String name = group.name().toLowerCase(Locale.ROOT).replace('_', '-');
      table.append(row("`" + name + "`", group == OutcomeGroup.NONE ? "unknown paths" : paths));
    }
    return table.toString();
  }

  /** A folder stands for its routes if they are all of one class. */
  private static String shortened(Route route, Collection<Route> all) {
    String folder = route.path().substring(0, route.path().indexOf('/', 1) + 1);
    boolean alike =
        all.stream()
            .filter(other -> other.path().startsWith(folder))
            .allMatch(other -> other.family() == route.family());
    return alike ? folder + "..." : route.path();
  }

  private static String outcomes() {
    StringBuilder table = new StringBuilder();
    for (String line : OutcomeTable.lines()) {
      String[] cells = line.split("\t", -1);
      table.append(
          row(
              cells[1] + (cells[2].equals("both") ? "" : " (`" + cells[2] + "`)"),
              cells[0].equals("*") ? "others" : cells[0].replace(",", " "),
              cells[3],
              cells[7].equals("-") ? "" : "`" + cells[7] + "`",
              extras(cells)));
    }
    return table.toString();
  }

  private static String row(String... cells) {
    return "| " + String.join(" | ", cells) + " |\n";
  }

  /** What the response has besides its status and error. */
  private static String extras(String[] cells) {
    String version =
        switch (cells[6]) {
          case "zero" -> "`Version: 0`";
          case "value" -> "`Version`";
          case "synced" -> "`Version`, `Sync`";
          case "failed" -> "`Fail`";
          case "both" -> "versions";
          default -> cells[6];
        };
    String header = cells.length > 9 ? "`" + cells[9] + "`" : "none";
    return Stream.of(cells[5].equals("own") ? "body" : cells[5], version, header, cells[8])
        .filter(extra -> !List.of("empty", "none", "keep").contains(extra))
        .collect(Collectors.joining(", "));
  }
}
