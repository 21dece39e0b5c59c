package io.raftwood.bench.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class SweepCommandTest {
  private final StringWriter said = new StringWriter();

  @Test
  void patternsChooseByNameAndSize() {
    assertThat(run("--list", "^GETBIT@", "^SETBIT@1000$")).isZero();
    assertThat(said.toString().lines())
        .containsExactly("SETBIT@1000", "GETBIT@1000", "GETBIT@1000000");
  }

  @ParameterizedTest
  @CsvSource({
    "nothing-like-it, no line matches",
    "--size=99, at least 100",
    "--nodes=0, --nodes: 1..9",
    "--peers=etcd, kvrocks or redis",
    "--pids=1, give both",
    "--other-build=/, is not executable"
  })
  void wrongOptionsAreRefusedBeforeAServerStarts(String option, String message) {
    assertThat(run("--list", option)).isEqualTo(2);
    assertThat(said.toString()).contains(message);
  }

  @Test
  void aLineThatTheOtherLacksHasDashesAndIsInNoMean() {
    List<String> printed = new ArrayList<>();
    SweepReport report = new SweepReport(List.of("own", "other"), false, printed::add);
    report.add(new SweepReport.Row("get", true, 10, List.of(20.0, 10.0)));
    report.add(new SweepReport.Row("get", true, 1000, List.of(80.0, 10.0)));
    report.add(new SweepReport.Row("LCS", false, 10, List.of(1234.0, Double.NaN)));
    report.end();

    assertThat(printed.stream().map(row -> row.replaceAll(" +", " ")))
        .containsExactly(
            "microseconds of CPU size own growth other ratio",
            "get 10 20.0 - 10.0 2.00",
            "get 1,000 80.0 4.00 10.0 8.00",
            "LCS 10 1,234 - - -",
            "geometric mean, all lines 4.00",
            "geometric mean, HTTP 4.00",
            "geometric mean, Redis -");
  }

  private int run(String... arguments) {
    PrintWriter writer = new PrintWriter(said, true);
    return new CommandLine(new SweepCommand()).setOut(writer).setErr(writer).execute(arguments);
  }
}
