package io.raftwood.bench.torture.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.fixtures.LoopbackServer;
import io.raftwood.bench.torture.check.CheckResult.Status;
import io.raftwood.bench.torture.timeline.Timeline;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is said of a store that treats every seventh write in a way of its own. */
class RedisTalliesTest {
  private final Map<String, Integer> counts = new HashMap<>();
  private int writes;

  /** The write is applied {@code times}, and gets {@code error} or else its count. */
  @ParameterizedTest
  @CsvSource({
    "1, , PASSED",
    "0, , FAILED",
    "2, , FAILED",
    "0, -ERR outcome unknown, PASSED",
    "1, -ERR outcome unknown, PASSED",
    "2, -ERR outcome unknown, FAILED",
    "0, -TRYAGAIN nothing was done, PASSED",
    "1, -TRYAGAIN nothing was done, FAILED"
  })
  void onlyALostOrRepeatedWriteFails(int times, String error, Status status) throws IOException {
    RedisTallies tallies = new RedisTallies();
    try (LoopbackServer server =
            LoopbackServer.ofLines(
                line -> reply(line.strip().split(" ", -1), times, error) + "\r\n");
        RedisSession session =
            new Endpoints(
                    List.of(), List.of(server.address()), Duration.ofSeconds(30), new Timeline(), 7)
                .redisSession("test", 1)) {
      for (int step = 0; step < 20; step++) {
        tallies.step(session, 1, 0);
      }
      tallies.readAll(session, 0);
    }
    assertThat(tallies.check().status()).isEqualTo(status);
  }

  private String reply(String[] arguments, int times, String error) {
    if (List.of("GET", "LLEN").contains(arguments[0])) {
      return ":" + counts.getOrDefault(arguments[1], 0);
    }
    boolean usual = ++writes % 7 != 0;
    int count = counts.merge(arguments[1], usual ? 1 : times, Integer::sum);
    return usual || error == null ? ":" + count : error;
  }
}
