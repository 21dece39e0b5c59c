package io.raftwood.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.server.config.ConfigLoader;
import io.raftwood.server.config.RedisConfig;
import io.raftwood.server.redis.sentinel.Hello;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeFailoverTest {

  @Test
  void aHelloTellsTheClusterPort() {
    List<String> flags = List.of("redis.port=6379", "redis.cluster-port=7000");
    RedisConfig redis = ConfigLoader.load(Optional.empty(), Map.of(), flags).config().redis();
    Hello told =
        Hello.LAYOUT.decode(
            Hello.LAYOUT.encode(NodeFailover.hello("n1", Hello.State.READY, "h", redis)));
    assertThat(told.plain()).isEqualTo(new Hello.Ports(6379, 0, 7000));
  }
}
