package io.raftwood.bench.torture.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.fixtures.LoopbackServer;
import io.raftwood.bench.torture.timeline.Timeline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a client of Redis leaves behind on its connection for the next call. */
class RedisSessionTest {
  private static final List<String> GET = List.of("GET a");

  @Test
  void aTransactionAfterReadsWithoutAnAnswerWatchesNothing() throws IOException {
    try (LoopbackServer server = LoopbackServer.ofLines(RedisSessionTest::reply);
        RedisSession session = session(server)) {
      assertThat(session.watch(0, "a", GET)).isEmpty();
      assertThat(session.transaction(0, GET)).isEqualTo(List.of("1"));
      assertThat(server.connections()).isEqualTo(2);
    }
  }

  private static RedisSession session(LoopbackServer server) {
    return new Endpoints(
            List.of(), List.of(server.address()), Duration.ofSeconds(30), new Timeline(), 7)
        .redisSession("test", 1);
  }

  private static String reply(String line) {
    return switch (line.strip()) {
      case "EXEC" -> "*1\r\n$1\r\n1\r\n";
      case "GET a" -> "-TRYAGAIN overloaded, nothing was done\r\n";
      default -> "+OK\r\n";
    };
  }
}
