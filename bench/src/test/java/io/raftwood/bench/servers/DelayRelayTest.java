package io.raftwood.bench.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.bench.fixtures.LoopbackServer;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What arrives through a relay. */
class DelayRelayTest {
  private static final Duration DELAY = Duration.ofMillis(20);

  @Test
  void aReplyIsDelayedInBothDirections() throws IOException {
    try (LoopbackServer echo = LoopbackServer.ofLines(line -> line);
        DelayRelay relay = new DelayRelay(echo.address().getPort(), DELAY);
        RespClient client = new RespClient(relay.port())) {
      long start = System.nanoTime();
      assertThat(client.send("ping\r\n").line()).isEqualTo("ping\r\n");
      assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(2 * DELAY.toNanos());
    }
  }

  @Test
  void allBytesArriveInOrderBeforeTheClose() throws IOException {
    String many =
        IntStream.range(0, 200_000).mapToObj(Integer::toString).collect(Collectors.joining(" "));
    try (LoopbackServer server =
            LoopbackServer.ofLines(line -> line.startsWith("get") ? many : "");
        DelayRelay relay = new DelayRelay(server.address().getPort(), DELAY);
        RespClient client = new RespClient(relay.port())) {
      assertThat(client.send("get\r\nquit\r\n").rest()).isEqualTo(many);
    }
  }
}
