package io.raftwood.it.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.torture.fault.FaultKind;
import io.raftwood.fixtures.Checkout;
import io.raftwood.it.TestSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The developers' command, as they run it: the usual workloads, all faults that this machine can
 * do.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class TortureIT {
  private static final Set<FaultKind.Means> LEFT_OUT =
      Set.of(FaultKind.Means.FILES, FaultKind.Means.CLOCKS, FaultKind.Means.SEQUENCE);
  private static final Set<FaultKind> TOO_LONG =
      Set.of(
          FaultKind.MEMBERSHIP,
          FaultKind.SPLIT_CHANGE,
          FaultKind.LARGE_VALUES,
          FaultKind.PLAIN_SPLIT,
          FaultKind.PLAIN_PIN);
  private static final String NAME = "torture";
  private static final String NO_CUTS = "SKIPPED fault power-cut";
  private static final String SEED = TestSettings.text("torture-seed", "1");

  @TempDir Path directory;

  @Test
  void clientsSeeNothingWrongUnderFaults() throws Exception {
    Path report = Checkout.path("api-server/target/torture.html");
    Files.createDirectories(report.getParent());
    TortureProcess.Ending ending = run(report);
    assertThat(ending.exitCode()).as(ending.text()).isZero();
    assertThat(ending.text()).contains("GREEN  ./raftwood torture --seed ");
    assertThat(ending.text()).contains("LINEARIZABLE").doesNotContain("FAILED", "faults: 0 ");
    assertThat(report).content().contains("<svg");
  }

  private static boolean lacksAFault(TortureProcess.Ending ending) {
    return ending.text().contains("SKIPPED fault ");
  }

  private TortureProcess.Ending run(Path report) throws Exception {
    int seconds = TestSettings.number("torture-seconds", TestSettings.cases(40, 25));
    TestSettings.say(NAME, "-Draftwood.it.torture-seed=" + SEED + ", report in " + report);
    TortureProcess.Ending ending =
        TortureProcess.run(
            directory,
            "--seed",
            SEED,
            "--fault",
            faults(),
            "--duration",
            Integer.toString(seconds),
            "--report",
            report.toString());
    TestSettings.say(NAME, ending.text());
    return ending;
  }

  /**
   * Not damage and sequences, which take longer than this run; not clocks and membership, which
   * {@code ExpiryIT} and {@code MembershipIT} have to themselves.
   */
  private static String faults() {
    return Arrays.stream(FaultKind.values())
        .filter(kind -> !TOO_LONG.contains(kind) && !LEFT_OUT.contains(kind.means()))
        .map(FaultKind::token)
        .collect(Collectors.joining(","));
  }

  /**
   * Records torn by the power cut must neither keep a log closed nor be taken for damage. More of
   * it: {@code --seed 7 --power-cuts 20 --writes 100000}.
   */
  @Test
  void recordsTornByPowerCutsLoseNoWrite() throws Exception {
    String options = "--seed 7 --writes 1000 --power-cuts " + TestSettings.cases(2, 1);
    TortureProcess.Ending ending = TortureProcess.run(directory, options.split(" "));
    TestSettings.say(NAME, ending.text());
    Assumptions.assumeFalse(ending.text().contains(NO_CUTS), "no loop mounts here");
    assertThat(ending.exitCode()).as(ending.text()).isZero();
    assertThat(ending.text()).contains("PASSED writes: none missing");
  }

  /** The run checks that the node exits and logs why, and that it rejoins. */
  @Test
  void aNodeWhoseSyncsFailStopsAndLosesNoWrite() throws Exception {
    String[] options =
        "--seed 1 --workload writes --fault sync-fails --every-fault --duration 3".split(" ");
    TortureProcess.Ending ending = TortureProcess.run(directory, options);
    TestSettings.say(NAME, ending.text());
    Assumptions.assumeFalse(lacksAFault(ending), "the fault could not be injected");
    assertThat(ending.exitCode()).as(ending.text()).isZero();
    assertThat(ending.text()).contains("{sync-fails=", "PASSED writes: none missing");
  }

  /**
   * Whole runs whose plans reach states that few others do. A seed chooses among the faults that
   * are named: with more of them it would be another run.
   */
  @ParameterizedTest
  @ValueSource(strings = {"7", "35"})
  @Tag("release")
  void seedsWithRareRacesAreGreen(String seed) throws Exception {
    TortureProcess.Ending ending =
        TortureProcess.run(directory, "--seed", seed, "--fault", faultsOfTheseSeeds());
    TestSettings.say(NAME, ending.text());
    assertThat(ending.exitCode()).as(ending.text()).isZero();
  }

  private static String faultsOfTheseSeeds() {
    return Arrays.stream(FaultKind.values())
        .filter(kind -> kind.compareTo(FaultKind.CLOCK_DRIFT) <= 0)
        .map(FaultKind::token)
        .collect(Collectors.joining(","));
  }

  /**
   * Negative controls: without them a green run says nothing about reads, nor about repeated
   * commands. Both in one run, as each shows in another check.
   */
  @Test
  @Tag("release")
  void staleReadsAndCommandsAppliedTwiceAreNoticed() throws Exception {
    TortureProcess.Ending ending =
        defective(
            "stale-reads,apply-twice",
            "--workload",
            "register,counter",
            "--fault",
            "kill-one",
            "--duration",
            "10");
    assertThat(ending.text())
        .contains("FAILED register: linearizable: VIOLATION")
        .contains("FAILED counter: retries get the same response");
  }

  /** Negative control: without it a green run says nothing about listings at a replica. */
  @Test
  @Tag("release")
  void staleListingsAreNoticed() throws Exception {
    String options = "--workload set --fault none --duration 8";
    assertThat(defective("stale-listings", options.split(" ")).text())
        .contains("FAILED set: listings show acknowledged writes");
  }

  /** Negative control: without it a green run says nothing about writes that a node resends. */
  @Test
  @Tag("release")
  void redisWritesAppliedTwiceAreNoticed() throws Exception {
    String options = "--workload redis --fault kill-leader --duration 60 --groups 1";
    assertThat(defective("apply-twice", options.split(" ")).text())
        .contains("FAILED redis: plain writes once");
  }

  /** Negative control: without it a green run says nothing about bytes altered between nodes. */
  @Test
  @Tag("release")
  void messagesWithoutChecksumsAreNoticed() throws Exception {
    defective(
        "messages-unchecked", "--workload writes --fault flip-message --duration 8".split(" "));
  }

  /**
   * Through the death and the silence of leaders nobody who watches misses a change, and no
   * transaction, script, queue or channel goes wrong.
   */
  @Test
  @Tag("release")
  void whoWatchesSeesEveryChangeOnce() throws Exception {
    String[] options =
        ("--workload watch,locks,txn,scripts,queues,pubsub,groups,tracking,pipelines"
                + " --fault kill-leader,pause-leader --every-fault"
                + " --duration 10 --seed "
                + SEED)
            .split(" ");
    TortureProcess.Ending ending = TortureProcess.run(directory, options);
    TestSettings.say(NAME, ending.text());
    assertThat(ending.exitCode()).as(ending.text()).isZero();
    assertThat(ending.text())
        .contains(
            "PASSED watch: every change once, in order",
            "PASSED locks: one holder writes",
            "PASSED txn: every response",
            "PASSED scripts: locks linearizable",
            "PASSED queues: no element lost",
            "PASSED pubsub: in order, no gap",
            "PASSED groups: new once",
            "PASSED pipelines: reads in order",
            "PASSED tracking: no old value cached");
  }

  @Test
  @Tag("release")
  void aLibraryIsReplacedWhileLeadersDieAndGroupsSplit() throws Exception {
    String[] options =
        ("--workload scripts --fault kill-leader,kill-all,split --every-fault --duration 30 --rest 3 --seed "
                + SEED)
            .split(" ");
    TortureProcess.Ending ending = TortureProcess.run(directory, options);
    assertThat(ending.exitCode()).as(ending.text()).isZero();
    assertThat(ending.text()).contains("PASSED split: finished", "PASSED scripts: stay loaded");
  }

  @Test
  @Tag("release")
  void theJavaClientKeepsItsPromisesUnderKillsPausesAndSplits() throws Exception {
    String options =
        "--workload locks --fault kill-leader,kill-all,pause-leader,pause-majority,split"
            + " --every-fault --duration 60 --rest 3 --seed ";
    TortureProcess.Ending ending = TortureProcess.run(directory, (options + SEED).split(" "));
    TestSettings.say(NAME, ending.text());
    assertThat(ending.exitCode()).as(ending.text()).isZero();
    assertThat(ending.text())
        .contains(
            "PASSED locks: tokens only rise",
            "PASSED locks: one holder writes",
            "PASSED locks: the watcher's copy is equal",
            "PASSED locks: a failed write stays undone");
  }

  /** Negative controls: without them a green run says nothing about what nobody is told. */
  @Test
  @Tag("release")
  void aChangeOrMessageThatIsNotToldIsNoticed() throws Exception {
    TortureProcess.Ending ending =
        defective(
            "drop-change,drop-message",
            "--workload watch,locks,pubsub --fault none --duration 30".split(" "));
    assertThat(ending.text())
        .contains(
            "FAILED watch: every change once, in order",
            "FAILED locks: the watcher's copy",
            "FAILED pubsub: in order, no gap");
  }

  /** With its negative control: the same run is red if the groups are asked in no order. */
  @Test
  @Tag("release")
  void pipelinedReadsKeepTheirOrderWhileLeadersMove() throws Exception {
    String options = "--workload pipelines --fault leader-transfer --duration 40 --groups 3";
    TortureProcess.Ending ending =
        TortureProcess.run(directory, (options + " --seed " + SEED).split(" "));

    assertThat(ending.exitCode()).as(ending.text()).isZero();
    assertThat(defective("reads-unordered", options.split(" ")).text())
        .contains("FAILED pipelines: reads in order", "took effect before an earlier one");
  }

  /** With its negative control. */
  @Test
  @Tag("release")
  void flushesAndEvictionsStayInTheirDatabases() throws Exception {
    String options = "--workload caches --fault kill-leader,kill-all,split --every-fault --rest 3";
    TortureProcess.Ending ending =
        TortureProcess.run(directory, (options + " --seed " + SEED).split(" "));

    assertThat(ending.exitCode()).as(ending.text()).isZero();
    assertThat(ending.text()).contains("PASSED caches: flushed and evicted");
    String[] calm = "--workload caches --fault none --duration 10".split(" ");
    assertThat(defective("evict-neighbour", calm).text()).contains("FAILED caches: no key lost");
  }

  /** Negative control: without it a green run says nothing about the caches of clients. */
  @Test
  @Tag("release")
  void aMissingInvalidationIsNoticed() throws Exception {
    String[] options = "--workload tracking --fault none --duration 8".split(" ");
    assertThat(defective("drop-invalidation", options).text())
        .contains("FAILED tracking: no old value cached");
  }

  /**
   * Negative controls: without them a green run says nothing about scripts, queues and consumer
   * groups. All in one run, as each shows in another workload.
   */
  @Test
  @Tag("release")
  void lostWritesElementsAndPendingEntriesAreNoticed() throws Exception {
    TortureProcess.Ending ending =
        defective(
            "drop-script-write,drop-element,drop-pending",
            "--workload scripts,queues,groups --fault none --duration 8".split(" "));
    assertThat(ending.text())
        .contains("FAILED scripts: ", "FAILED queues: no element lost", "FAILED groups: new once");
  }

  @Test
  @Tag("release")
  void aDisturbedSplitFinishesAndLeavesNothingBehind() throws Exception {
    String[] options =
        "--seed 3 --workload census,backup,register,redis,watch,caches --fault split --every-fault --duration 3"
            .split(" ");
    TortureProcess.Ending ending = TortureProcess.run(directory, options);
    TestSettings.say(NAME, ending.text());
    assertThat(ending.exitCode()).as(ending.text()).isZero();
    assertThat(ending.text())
        .contains(
            "PASSED split: finished",
            "PASSED split: no foreign row left",
            "PASSED census: counts exact",
            "PASSED caches: no key lost",
            "PASSED census: walks",
            "PASSED backup: of one moment");
  }

  /** Negative controls: without them a green run says nothing about splits. One node shows each. */
  @ParameterizedTest
  @CsvSource({
    "no-slot-epoch, writes, none missing",
    "late-seed, writes, none missing",
    "trim-reports, watch, every change once"
  })
  @Tag("release")
  void aDefectiveSplitIsNoticed(String testFault, String workload, String check) throws Exception {
    String options =
        "--fault plain-split --duration 3 --nodes 1 --groups 1 --network loopback --workload ";
    assertThat(defective(testFault, (options + workload).split(" ")).text())
        .contains("FAILED " + workload + ": " + check);
  }

  @Test
  @Tag("release")
  void pinnedDatabasesStayWholeThroughDisturbedSplitsAndPins() throws Exception {
    String[] options =
        ("--workload pins --fault split,pin --every-fault --duration 90 --rest 2 --seed " + SEED)
            .split(" ");
    TortureProcess.Ending ending = TortureProcess.run(directory, options);
    TestSettings.say(NAME, ending.text());

    assertThat(ending.exitCode()).as(ending.text()).isZero();
    assertThat(ending.text())
        .contains(
            "PASSED faults: 2 kinds struck",
            "PASSED pin: finished",
            "PASSED pins: a pinned database is whole",
            "PASSED pins: a change hides no key");
  }

  /** Negative control: without it a green run says nothing about pins. One node shows it. */
  @Test
  @Tag("release")
  void aPinThatLeavesKeysBehindIsNoticed() throws Exception {
    String options =
        "--workload pins --fault plain-pin --duration 30 --nodes 1 --groups 4 --network loopback";

    assertThat(defective("pin-unchecked", options.split(" ")).text())
        .contains("FAILED pins: a change hides no key");
  }

  /** Negative control: without it a green run says nothing about service while a fault lasts. */
  @Test
  @Tag("release")
  void aStalledLeaderThatStaysIsNoticed() throws Exception {
    String[] options = "--lasting --fault hung-sync --target leader --groups 1".split(" ");

    assertThat(defective("stalled-leader-stays", options).text())
        .contains("FAILED service: hung-sync at leader");
  }

  @Test
  @Tag("release")
  void clientsSeeNothingWrongWhileLeadersBecomeStandbys() throws Exception {
    TortureProcess.Ending ending =
        TortureProcess.run(
            directory, "--seed", SEED, "--fault", "standby", "--every-fault", "--duration", "60");
    TestSettings.say(NAME, ending.text());
    assertThat(ending.exitCode()).as(ending.text()).isZero();
  }

  /** Negative control: without it a green run says nothing about who can be elected. */
  @Test
  @Tag("release")
  void aVoterThatIsNeverACandidateIsNoticed() throws Exception {
    TortureProcess.Ending ending =
        defective(
            "promoted-learner-passive",
            "--workload register --fault promote-restarted --duration 5".split(" "));
    assertThat(ending.text()).contains("votes, has all there is, and does not lead");
  }

  /**
   * Negative control: without it a green run says nothing about power cuts. One node shows it: what
   * is lost there is lost.
   */
  @Test
  @Tag("release")
  void writesThatWereNeverSyncedAreMissedAfterAPowerCut() throws Exception {
    TortureProcess.Ending ending =
        TortureProcess.run(
            directory,
            ("--seed 46 --test-fault log-fsync-off --power-cuts 1 --writes 400 --nodes 1"
                    + " --groups 1 --network loopback")
                .split(" "));
    TestSettings.say(NAME, ending.text());
    Assumptions.assumeFalse(ending.text().contains(NO_CUTS), "no loop mounts here");
    assertThat(ending.exitCode()).as(ending.text()).isEqualTo(1);
    assertThat(ending.text())
        .contains("DEFECTIVE ON PURPOSE", "RED  ./raftwood torture")
        .containsPattern("FAILED writes: none missing: [0-9]+ of [0-9]+ acknowledged writes");
  }

  private TortureProcess.Ending defective(String testFault, String... options) throws Exception {
    List<String> all =
        new ArrayList<>(List.of("--test-fault", testFault, "--seed", "1", "--every-fault"));
    all.addAll(List.of(options));
    TortureProcess.Ending ending = TortureProcess.run(directory, all.toArray(String[]::new));
    TestSettings.say(NAME, ending.text());
    Assumptions.assumeFalse(lacksAFault(ending), "the fault could not be injected");
    assertThat(ending.exitCode()).as(ending.text()).isEqualTo(1);
    assertThat(ending.text()).contains("DEFECTIVE ON PURPOSE", "RED  ./raftwood torture");
    Path log = directory.resolve("clusters").resolve("seed-1").resolve("n1").resolve("server.log");
    assertThat(log).content().contains("defective on purpose").contains(testFault.split(","));
    return ending;
  }
}
