package io.raftwood.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.raftwood.bench.fixtures.LoopbackServer;
import io.raftwood.bench.floor.SyncedWrites;
import io.raftwood.bench.load.LoadReport;
import io.raftwood.bench.load.ServerProcesses;
import io.raftwood.bench.servers.ComparedWorkload;
import io.raftwood.bench.servers.Peer;
import io.raftwood.bench.servers.TlsServers;
import io.raftwood.bench.wire.Dialect;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Turns, table and options; the real peers are started by hand. */
@Tag("long")
class CompareCommandTest {
  private static final Floors FLOORS =
      new Floors(20, new SyncedWrites(1000, 50), new SyncedWrites(20_000, 10));
  private static final TlsServers NO_TLS =
      new TlsServers(arguments -> fail("nothing is started"), (ca, own, key) -> fail("nor read"));
  private static final String OK = LoopbackServer.response("200 OK\r\nVersion: 1", "");

  @Test
  void everyPeerHasItsTurnInEachRoundOfWhatItOffers() throws Exception {
    try (LoopbackServer one = new LoopbackServer(request -> OK);
        LoopbackServer two = new LoopbackServer(request -> OK)) {
      CompareRun.Settings settings =
          new CompareRun.Settings(
              List.of(1, 2), 20, 10, 2, Duration.ZERO, Duration.ofMillis(100), 0, false);
      List<Peer> peers = List.of(new FakePeer("one", one, true), new FakePeer("two", two, false));
      Map<CompareRun.Cell, List<LoadReport>> reports =
          new CompareRun(settings, line -> {})
              .run(List.of(ComparedWorkload.PUT, ComparedWorkload.GET_PLAIN), peers);
      assertThat(reports.keySet())
          .containsExactly(
              new CompareRun.Cell(ComparedWorkload.PUT, "one", 1),
              new CompareRun.Cell(ComparedWorkload.PUT, "one", 2),
              new CompareRun.Cell(ComparedWorkload.GET_PLAIN, "one", 1),
              new CompareRun.Cell(ComparedWorkload.GET_PLAIN, "two", 1),
              new CompareRun.Cell(ComparedWorkload.GET_PLAIN, "one", 2),
              new CompareRun.Cell(ComparedWorkload.GET_PLAIN, "two", 2));
      assertThat(reports.values()).allMatch(rounds -> rounds.size() == 2);
      CompareReport report = new CompareReport(reports, FLOORS, Duration.ZERO, List.of("a note"));
      assertThat(report.toTable().lines())
          .hasSize(11)
          .anyMatch(line -> line.matches("get-plain +two +2 +[0-9]+ \\([0-9]+\\.\\.[0-9]+\\).* 0"))
          .contains("a note");
      assertThat(new ComparePage(report).page().html())
          .contains("<h2>put</h2>", "<td>two</td><td>2</td>", "p99 latency by throughput", "a note")
          .doesNotContain("src=", "href=", "<script");
      assertThat(report.toJson()).contains("\"workload\":\"get-plain\"", "\"notes\":\"a note\"");

      CompareReport distant = new CompareReport(reports, FLOORS, Duration.ofMillis(30), List.of());
      assertThat(distant.toTable())
          .contains("ERRORS  p50 ROUND TRIPS")
          .containsPattern("(?m)^put +one +1 .* 0  [0-9.]+ \\([0-9.]+\\)$");
      assertThat(distant.toJson()).contains("\"round_trip_ms\":30");
    }
  }

  @Test
  void workloadsThatAlternateHaveTheirTurnsInEachRound() throws Exception {
    try (LoopbackServer one = new LoopbackServer(request -> OK)) {
      CompareRun.Settings settings =
          new CompareRun.Settings(
              List.of(1), 200, 10, 2, Duration.ZERO, Duration.ofMillis(100), 0, false);
      Set<String> turns = new LinkedHashSet<>();
      Map<CompareRun.Cell, List<LoadReport>> reports =
          new CompareRun(settings, line -> turns.add(line.substring(0, line.indexOf(':'))))
              .alternate(
                  List.of(ComparedWorkload.PUT, ComparedWorkload.PUT_RANGE),
                  List.of(new FakePeer("one", one, true)));
      assertThat(turns)
          .containsExactly(
              "put of one, round 1",
              "put-range of one, round 1",
              "put of one, round 2",
              "put-range of one, round 2");
      assertThat(new CompareReport(reports, FLOORS, Duration.ZERO, List.of()).toJson())
          .contains("\"mix\":\"100 % put\"", "\"mix\":\"put-range\"");
    }
  }

  @Test
  void eachRoundAsksForOtherKeysAndAllPeersForTheSame() throws Exception {
    try (LoopbackServer one = new LoopbackServer(request -> OK);
        LoopbackServer two = new LoopbackServer(request -> OK)) {
      CompareRun.Settings settings =
          new CompareRun.Settings(
              List.of(1), 20, 10, 3, Duration.ZERO, Duration.ofMillis(100), 0, false);
      List<Peer> peers = List.of(new FakePeer("one", one, true), new FakePeer("two", two, true));
      Map<CompareRun.Cell, List<LoadReport>> reports =
          new CompareRun(settings, line -> {}).run(List.of(ComparedWorkload.GET_PLAIN), peers);
      assertThat(reports.values())
          .hasSize(2)
          .allSatisfy(rounds ->
              assertThat(rounds)
                  .extracting(round -> round.plan().workload().shape().seed())
                  .containsExactly(1L, 2L, 3L));
    }
  }

  @Test
  void noTwoTurnsOfAPeerAskForTheSameKeys() throws Exception {
    try (LoopbackServer one = new LoopbackServer(request -> OK)) {
      CompareRun.Settings settings =
          new CompareRun.Settings(
              List.of(1, 2), 20, 10, 2, Duration.ZERO, Duration.ofMillis(50), 0, false);
      Map<CompareRun.Cell, List<LoadReport>> reports =
          new CompareRun(settings, line -> {})
              .alternate(
                  List.of(ComparedWorkload.PUT, ComparedWorkload.GET_PLAIN),
                  List.of(new FakePeer("one", one, true)));
      assertThat(reports.values().stream().flatMap(List::stream))
          .extracting(turn -> turn.plan().workload().shape().seed())
          .hasSize(8)
          .doesNotHaveDuplicates();
    }
  }

  @Test
  void theWarmUpConnectsAgainAndAgainAsTheTurnsDo() throws Exception {
    try (LoopbackServer one = new LoopbackServer(request -> OK)) {
      CompareRun.Settings settings =
          new CompareRun.Settings(
              List.of(4), 20, 10, 1, Duration.ofSeconds(1), Duration.ofMillis(100), 0, false);
      Map<CompareRun.Cell, List<LoadReport>> reports =
          new CompareRun(settings, line -> {})
              .run(List.of(ComparedWorkload.GET_PLAIN), List.of(new FakePeer("one", one, false)));
      assertThat(reports.values()).singleElement().satisfies(turns -> assertThat(turns).hasSize(1));
      assertThat(one.connections()).isGreaterThan(10);
    }
  }

  @Test
  void roundsThatRunBackToBackSendNothingUnmeasuredFirst() throws Exception {
    try (LoopbackServer one = new LoopbackServer(request -> OK)) {
      CompareRun.Settings settings =
          new CompareRun.Settings(
              List.of(1), 20, 10, 2, Duration.ZERO, Duration.ofMillis(50), 0, false);
      assertThat(
              new CompareRun(settings, line -> {})
                  .backToBack(ComparedWorkload.PUT, new FakePeer("one", one, true)))
          .extracting(LoadReport::plan)
          .hasSize(2)
          .allMatch(plan -> !plan.workload().preload() && plan.timing().warmUp().isZero());
    }
  }

  @Test
  void unknownWorkloadsAreNamed() {
    StringWriter err = new StringWriter();
    int exit =
        new CommandLine(new CompareCommand(NO_TLS))
            .setErr(new PrintWriter(err, true))
            .execute("--workloads=put,scan");
    assertThat(exit).isEqualTo(2);
    assertThat(err.toString()).contains("'scan' is not put, get-linearizable, get-plain or range");
  }

  @ParameterizedTest
  @CsvSource({
    "--workloads=get-16, get-16 needs --redis",
    "--workloads=list-queue, list-queue needs --redis",
    "--redis --workloads=jobs-move --rate=5, leave out --rate",
    "--duration=0s, --duration: at least 10ms",
    "--other-build=., . is not executable",
    "--also-leader --to-leader, the same twice",
    "--tls --single-node, cannot be combined",
    "--tls --slow-disk=1ms, cannot be combined",
    "--peers=etcd --slow-disk=1ms, no peer but kvrocks",
    "--distance=1s, at most 300ms",
    "--distance=30ms --peers=nats, no peer but etcd and redis",
    "--distance=30ms --single-node, --distance cannot be combined",
    "--distance=30ms --tls, --distance cannot be combined",
    "--distance=30ms --slow-disk=1ms, --distance cannot be combined",
    "--tls --redis, leave out --redis"
  })
  void whatCannotBeMeasuredIsRefusedAtOnce(String options, String reason) {
    StringWriter err = new StringWriter();
    CommandLine line =
        new CommandLine(new CompareCommand(NO_TLS)).setErr(new PrintWriter(err, true));
    assertThat(line.execute(options.split(" "))).isEqualTo(2);
    assertThat(err.toString()).contains(reason);
  }

  /** A peer that is a loopback server; only some write. */
  private record FakePeer(String name, LoopbackServer server, boolean writes) implements Peer {
    @Override
    public String durability() {
      return "none";
    }

    @Override
    public List<InetSocketAddress> endpoints() {
      return List.of(server.address());
    }

    @Override
    public ServerProcesses processes() {
      return new ServerProcesses(List.of(ProcessHandle.current().pid()));
    }

    @Override
    public Dialect dialect() {
      return Dialect.HUSTDB;
    }

    @Override
    public boolean compilesItself() {
      return true;
    }

    @Override
    public boolean offers(ComparedWorkload workload) {
      return writes || workload != ComparedWorkload.PUT;
    }

    @Override
    public Optional<String> consistency(ComparedWorkload workload) {
      return Optional.empty();
    }

    @Override
    public void close() {}
  }
}
