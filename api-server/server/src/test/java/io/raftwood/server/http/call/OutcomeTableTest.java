package io.raftwood.server.http.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.fixtures.Checkout;
import io.raftwood.server.client.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OutcomeTableTest {
  private static final Path SOURCES = Checkout.path("api-server/server/src/main/java");

  @Test
  void everyEndpointHasARowForEveryOutcomeInBothModes() {
    for (boolean strict : new boolean[] {false, true}) {
      OutcomeTable table = OutcomeTable.load(strict);
      for (OutcomeGroup endpoints : OutcomeGroup.values()) {
        everyOutcomeHasARow(table, endpoints);
      }
    }
  }

  private static void everyOutcomeHasARow(OutcomeTable table, OutcomeGroup endpoints) {
    for (Outcome outcome : Outcome.values()) {
      assertThat(table.row(endpoints, outcome)).as(endpoints + " " + outcome).isNotNull();
    }
  }

  @Test
  void missingRowIsRefused() {
    for (int missing = 0; missing < OutcomeTable.lines().size(); missing++) {
      List<String> lines = new ArrayList<>(OutcomeTable.lines());
      String removed = lines.remove(missing);
      if (removed.startsWith("*")) {
        boolean strict = removed.contains("\tstrict\t");
        assertThatThrownBy(() -> OutcomeTable.of(lines, strict))
            .as(removed)
            .hasMessageContaining("no row for");
      }
    }
  }

  @Test
  void secondRowAndUnknownWordsAreRefused() {
    List<String> lines = new ArrayList<>(OutcomeTable.lines());
    lines.add("read\tok\tstrict\t200\tOK\town\tvalue\t-\tkeep");
    assertThatThrownBy(() -> OutcomeTable.of(lines, true)).hasMessageContaining("a second row");
    assertThat(OutcomeTable.of(lines, false)).isNotNull();
    lines.set(lines.size() - 1, "read\tnever\tstrict\t200\tOK\town\tvalue\t-\tkeep");
    assertThatThrownBy(() -> OutcomeTable.of(lines, true)).isInstanceOf(Exception.class);
  }

  @Test
  void everyRowSaysSomethingThatNoOtherRowSays() {
    for (boolean strict : new boolean[] {false, true}) {
      String mode = strict ? "default" : "strict";
      for (String line : OutcomeTable.lines()) {
        String[] cells = line.split("\t");
        if (cells[0].equals("*") || cells[2].equals(mode)) {
          continue;
        }
        List<String> without = new ArrayList<>(OutcomeTable.lines());
        without.remove(line);
        OutcomeGroup endpoints = endpoints(cells[0]);
        Outcome outcome = Outcome.valueOf(cells[1].toUpperCase(Locale.ROOT).replace('-', '_'));
        assertThat(OutcomeTable.of(without, strict).row(endpoints, outcome))
            .as("without " + line)
            .isNotEqualTo(OutcomeTable.load(strict).row(endpoints, outcome));
      }
    }
  }

  private static OutcomeGroup endpoints(String cell) {
    return OutcomeGroup.valueOf(cell.split(",")[0].toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  @Test
  void refusalsOfTheContractKeepItsStatus() {
    OutcomeTable strict = OutcomeTable.load(true);
    for (OutcomeGroup endpoints : List.of(OutcomeGroup.READ, OutcomeGroup.PUT, OutcomeGroup.DEL)) {
      OutcomeRow row = strict.row(endpoints, Outcome.NOT_FOUND);
      assertThat(row.status()).isEqualTo(404);
      assertThat(row.version()).isEqualTo(OutcomeRow.Version.ZERO);
    }
    assertThat(strict.row(OutcomeGroup.PUT, Outcome.VERSION_CONFLICT).status()).isEqualTo(404);
    OutcomeTable usual = OutcomeTable.load(false);
    assertThat(usual.row(OutcomeGroup.PUT, Outcome.VERSION_CONFLICT).status()).isEqualTo(409);
  }

  @Test
  void everythingButSuccessSaysWhy() {
    for (boolean strict : new boolean[] {false, true}) {
      for (Outcome outcome : Outcome.values()) {
        OutcomeRow row = OutcomeTable.load(strict).row(OutcomeGroup.READ, outcome);
        assertThat(row.error().isEmpty())
            .as(outcome.token())
            .isEqualTo(outcome == Outcome.OK || row.aborts());
      }
    }
  }

  @Test
  void statusesAreDecidedNowhereElse() throws IOException {
    try (Stream<Path> files = Files.walk(SOURCES)) {
      List<Path> deciders =
          files
              .filter(file -> file.toString().endsWith(".java"))
              .filter(OutcomeTableTest::setsStatus)
              .toList();
      assertThat(deciders)
          .extracting(file -> file.getFileName().toString())
          .containsExactly("Responder.java");
    }
  }

  private static boolean setsStatus(Path file) {
    try {
      String text = Files.readString(file);
      return text.contains("setStatusCode(")
          || text.contains("setResponseCode(")
          || text.contains("StatusCodes.")
          || text.contains("ResponseCodeHandler");
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
