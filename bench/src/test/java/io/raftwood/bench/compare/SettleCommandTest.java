package io.raftwood.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class SettleCommandTest {
  @ParameterizedTest
  @CsvSource({
    "100, 0",
    "151 150 100 100, 5",
    "900 400 200 120 100 300 100 100, 15",
    "900 100 200 200 100 100 100 100, 20"
  })
  void theCostHasSettledWhenOnlyLoneRoundsAreDear(String costs, int seconds) {
    List<SettleReport.Round> rounds = new ArrayList<>();
    for (String cost : costs.split(" ", -1)) {
      rounds.add(new SettleReport.Round(5.0 * (rounds.size() + 1), 1, Integer.parseInt(cost), 0));
    }
    SettleReport report = new SettleReport("put", 9, rounds);
    assertThat(report.toTable()).endsWith("the final 100 us after " + seconds + " s of load");
    assertThat(report.toJson()).contains("\"settled_seconds\":" + seconds);
  }

  @ParameterizedTest
  @CsvSource({"--duration=4s, at least 5s", "--workload=hgetall, nothing to read"})
  void whatCannotBeMeasuredIsRefusedAtOnce(String option, String reason) {
    StringWriter err = new StringWriter();
    CommandLine line = new CommandLine(new SettleCommand()).setErr(new PrintWriter(err, true));
    assertThat(line.execute(option)).isEqualTo(2);
    assertThat(err.toString()).contains(reason);
  }
}
