package io.raftwood.it.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.bench.torture.machine.FakeClocks;
import io.raftwood.it.Await;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.RunningClients;
import io.raftwood.it.TestSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Records expire while leaders are killed and one node's wall clock is an hour ahead (Debian's
 * package {@code faketime}): none early, none late, none comes back.
 */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class ExpiryIT {
  private static final String NAME = "expiry";
  private static final String GROUP = "data-0";
  private static final int CLIENTS = 32;
  private static final int KILLS = 3;

  /** Longer than it takes to write them all, or many would be gone before they are looked at. */
  private static final int TTL_SECONDS_MIN = 25;

  private static final int TTL_SECONDS_MAX = 45;

  /** So that all kills fall into the time in which records expire. */
  private static final Duration BETWEEN_KILLS = Duration.ofSeconds(12);

  @TempDir Path directory;

  @Test
  void noRecordExpiresEarlyOrLateOrComesBackUnderAWrongClock() throws Exception {
    long seed = TestSettings.seed(NAME);
    int count = TestSettings.number("expiring", 5_000);
    Optional<FakeClocks> clocks = FakeClocks.find();
    assumeTrue(clocks.isPresent(), "needs libfaketime");
    ClusterSpec spec =
        ClusterSpec.threeNodes().withEnvironment(0, clocks.get().aheadBy(Duration.ofHours(1)));
    try (ProcessCluster cluster = ProcessCluster.start(spec, directory)) {
      ExpiringRecords records =
          new ExpiringRecords(cluster, count, TTL_SECONDS_MIN, TTL_SECONDS_MAX);
      try (RunningClients clients =
          RunningClients.start(CLIENTS, number -> records.run(number, CLIENTS, seed))) {
        changeLeaders(cluster, clients, records);
        clients.finish(Duration.ofMinutes(10));
      }
      cluster.awaitEqualReplicas();
      assertThat(keysLeft(cluster)).as("what was purged is gone from the rows").isEqualTo(1);
      TestSettings.say(NAME, count + " records expired, none early, late or back");
    }
  }

  private static void changeLeaders(
      ProcessCluster cluster, RunningClients clients, ExpiringRecords records) throws Exception {
    long begin = System.nanoTime();
    for (int kill = 1; kill <= KILLS; kill++) {
      long next = begin + kill * BETWEEN_KILLS.toNanos();
      Await.until(
          "the next kill",
          Duration.ofSeconds(60),
          () -> {
            clients.rethrowFailure();
            return System.nanoTime() - next > 0;
          },
          cluster::logs);
      int leader = cluster.awaitLeader(GROUP);
      cluster.kill(leader);
      assertThat(records.left()).as("records not seen to expire at kill %d", kill).isPositive();
      cluster.start(leader);
      TestSettings.say(NAME, "killed " + cluster.node(leader).name());
    }
  }

  /** Keys that a node still has; only the one that was written to move time should be. */
  private static long keysLeft(ProcessCluster cluster) throws Exception {
    try (HustdbClient client = cluster.client(0, Duration.ofSeconds(10))) {
      HttpReply stat = client.request("GET", "/stat?peer=1", new byte[0]);
      String text = stat.text();
      int start = text.indexOf("\"count\":") + 8;
      return Long.parseLong(text.substring(start, text.indexOf(',', start)));
    }
  }
}
