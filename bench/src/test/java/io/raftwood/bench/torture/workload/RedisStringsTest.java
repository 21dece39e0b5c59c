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

/** What is said of a store that treats every fifth {@code SET} in a way of its own. */
class RedisStringsTest {
  private final Map<String, String> values = new HashMap<>();
  private int sets;

  @ParameterizedTest
  @CsvSource({
    "true, +OK, PASSED, PASSED",
    "true, -ERR outcome unknown, PASSED, PASSED",
    "false, -ERR outcome unknown, PASSED, PASSED",
    "false, +OK, FAILED, FAILED",
    "true, -TRYAGAIN nothing was done, FAILED, PASSED"
  })
  void onlyAnUntrueReplyFails(boolean done, String said, Status registers, Status pipelines)
      throws IOException {
    RedisStrings strings = new RedisStrings();
    try (LoopbackServer server =
            LoopbackServer.ofLines(line -> reply(line.strip().split(" "), done, said) + "\r\n");
        RedisSession session =
            new Endpoints(
                    List.of(), List.of(server.address()), Duration.ofSeconds(30), new Timeline(), 7)
                .redisSession("test", 1)) {
      strings.prepare(session, 1);
      for (int step = 0; step < 400; step++) {
        strings.step(session, 1, 0);
      }
    }
    assertThat(strings.checkRegisters().status()).isEqualTo(registers);
    assertThat(strings.checkPipelines().status()).isEqualTo(pipelines);
  }

  private String reply(String[] arguments, boolean done, String said) {
    String key = arguments[1];
    String old = values.getOrDefault(key, "0");
    return switch (arguments[0]) {
      case "SETNX" -> ":1";
      case "GET" -> "+" + old;
      case "APPEND" -> ":" + values.merge(key, arguments[2], String::concat).length();
      case "INCR" ->
          old.endsWith("x")
              ? "-ERR value is not an integer or out of range"
              : ":" + values.compute(key, (any, same) -> "" + (Long.parseLong(old) + 1));
      default -> {
        boolean usual = ++sets % 5 != 0;
        values.put(key, usual || done ? arguments[2] : old);
        yield usual ? "+OK" : said;
      }
    };
  }
}
