package io.raftwood.bench.torture.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.fixtures.LoopbackServer;
import io.raftwood.bench.torture.timeline.Timeline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A line that the reader loses would be taken for a change that the servers have lost. */
class WatchReaderTest {
  @Test
  void noLineIsLostWhenManyArriveAtOnce() throws IOException {
    int count = 450;
    String line = "{\"changes\":[{\"op\":\"put\",\"kind\":\"key\",\"ver\":%d}]}\n";
    String body = IntStream.range(0, count).mapToObj(line::formatted).collect(Collectors.joining());
    try (LoopbackServer node =
        new LoopbackServer(request -> LoopbackServer.response("200 OK", body))) {
      Endpoints endpoints =
          new Endpoints(List.of(node.address()), Duration.ofSeconds(30), new Timeline(), 1);
      try (WatchReader reader = new WatchReader(endpoints, "watch", 1, "", "now")) {
        reader.ask(0);
        while (reader.seen().stream().noneMatch(change -> change.version() == count - 1)) {
          reader.step();
        }
        assertThat(reader.seen()).hasSize(count);
      }
    }
  }
}
