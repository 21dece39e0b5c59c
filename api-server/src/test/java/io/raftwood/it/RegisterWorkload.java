package io.raftwood.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RequestDetails;
import io.raftwood.bench.history.HistoryRecorder;
import io.raftwood.bench.history.LinearizabilityChecker;
import io.raftwood.bench.history.Verdict;
import io.raftwood.it.RegisterClient.Registers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What clients see of ten records is linearizable, for both kinds of read, each on records of its
 * own. Leaves no records behind.
 */
final class RegisterWorkload implements Workload {
  private static final String NAME = "register";
  private static final int CLIENTS = 8;
  private static final int KEYS = 10;
  private static final Duration CHECK_LIMIT = Duration.ofSeconds(120);

  private final Cluster cluster;
  private final long seed;
  private final List<Registers> all =
      List.of(
          new Registers("linearizable", RequestDetails.NONE.withConsistency("linearizable")),
          // Unless marked as stale: such a response is no evidence.
          new Registers("plain", RequestDetails.NONE));

  RegisterWorkload(Cluster cluster, long seed) {
    this.cluster = cluster;
    this.seed = seed;
  }

  @Override
  public RunningClients start() {
    RunningClients clients = new RunningClients(all.size() * CLIENTS);
    for (int i = 0; i < all.size() * CLIENTS; i++) {
      Registers registers = all.get(i % all.size());
      clients.add(
          i / all.size(),
          number -> {
            try (RegisterClient client = new RegisterClient(number, cluster, registers, seed)) {
              client.run(KEYS, clients::stopped);
            }
          });
    }
    return clients;
  }

  @Override
  public Duration limit() {
    return Duration.ofSeconds(30);
  }

  @Override
  public void verify() throws Exception {
    cluster.awaitLeader("data-0");
    for (Registers registers : all) {
      try (RegisterClient last = new RegisterClient(CLIENTS, cluster, registers, seed)) {
        last.readAll(KEYS);
      }
      assertLinearizable(registers, seed, cluster);
    }
    cluster.awaitEqualReplicas();
    for (Registers registers : all) {
      RecordBatches.delete(
          cluster,
          IntStream.range(0, KEYS)
              .mapToObj(i -> registers.key(i).getBytes(StandardCharsets.US_ASCII))
              .toList());
    }
  }

  private static void assertLinearizable(Registers registers, long seed, Cluster cluster)
      throws Exception {
    HistoryRecorder recorder = registers.history();
    Path history = keep(recorder, registers.name(), seed);
    Verdict verdict = new LinearizabilityChecker(CHECK_LIMIT).check(recorder.operations());
    long definite = recorder.definiteCount();
    TestSettings.say(
        NAME,
        registers.name() + ": " + verdict + ", " + definite + " answers, history in " + history);
    assertThat(verdict)
        .as("seed %d, history in %s\n%s", seed, history, cluster.logs())
        .isInstanceOf(Verdict.Linearizable.class);
    assertThat(definite).as("definite answers").isGreaterThan(1000);
  }

  /** Below {@code target}, not in the temporary directory: a history explains a failure. */
  private static Path keep(HistoryRecorder recorder, String variant, long seed) throws Exception {
    Path kept = Path.of("target", "it-histories");
    Files.createDirectories(kept);
    Path file = kept.resolve("register-" + variant + "-" + seed + ".jsonl").toAbsolutePath();
    recorder.writeTo(file);
    return file;
  }
}
