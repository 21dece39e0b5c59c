package io.raftwood.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.fixtures.LoopbackServer;
import io.raftwood.bench.load.KeyDistribution;
import io.raftwood.bench.load.LoadPlan;
import io.raftwood.bench.load.LoadReport;
import io.raftwood.bench.load.LoadRun;
import io.raftwood.bench.load.ServerProcesses;
import io.raftwood.bench.wire.Dialect;
import io.raftwood.bench.wire.LoadMix;
import io.raftwood.bench.wire.RequestShape;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Table, page and options; real clusters are measured by hand. */
class ScaleCommandTest {
  private static final String OK = LoopbackServer.response("200 OK\r\nVersion: 1", "");

  @Test
  void pointsAreRowsAndCurves() throws Exception {
    LoadReport report = report();
    List<ScalePoint> points =
        List.of(
            new ScalePoint(Dimension.RECORDS, 10_000, 3, 1.5, report, report),
            new ScalePoint(Dimension.RECORDS, 100_000, 3, 1.5, report, report));
    assertThat(points.get(1).row()).matches("records +100000 .* 0");
    assertThat(points.get(1).row()).hasSameSizeAs(ScalePoint.head());
    assertThat(points.get(1).json().toString())
        .contains("\"dimension\":\"records\",\"value\":100000,\"nodes\":3");
    assertThat(ScalePage.of(points).html())
        .contains("<h2>records</h2>", "<td>put</td><td>100000</td>", ">100000</text>")
        .doesNotContain("NaN", "src=", "<script");
  }

  private static LoadReport report() throws Exception {
    try (LoopbackServer server = new LoopbackServer(request -> OK)) {
      LoadPlan.Workload workload =
          new LoadPlan.Workload(
              LoadMix.records(100),
              new RequestShape(Optional.empty(), 10, 10, 1),
              KeyDistribution.uniform,
              false,
              Dialect.HUSTDB);
      LoadPlan.Timing timing =
          new LoadPlan.Timing(Duration.ZERO, Duration.ofMillis(200), Duration.ofSeconds(5), 0);
      return new LoadRun(
              new LoadPlan(List.of(server.address()), 1, 1, 1, workload, timing),
              new ServerProcesses(List.of(ProcessHandle.current().pid())),
              line -> {})
          .run();
    }
  }

  @Test
  void wrongOptionsAreNamed() {
    assertThat(refusal("time")).contains("'time' is not one of value-bytes, connections, records");
    assertThat(refusal("groups=1,x")).contains("'1,x' is not a list of numbers such as 1,8,64");
  }

  private static String refusal(String argument) {
    StringWriter err = new StringWriter();
    int exit =
        new CommandLine(new ScaleCommand()).setErr(new PrintWriter(err, true)).execute(argument);
    assertThat(exit).isEqualTo(2);
    return err.toString();
  }
}
