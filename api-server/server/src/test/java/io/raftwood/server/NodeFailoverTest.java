package io.raftwood.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.server.config.ConfigLoader;
import io.raftwood.server.config.RedisConfig;
import io.raftwood.server.redis.sentinel.Hello;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeFailoverTest {
  private static Bytes hello(int level, String... flags) {
    RedisConfig redis =
        ConfigLoader.load(Optional.empty(), Map.of(), List.of(flags)).config().redis();
    return Hello.LAYOUT.encode(NodeFailover.hello("n1", Hello.State.READY, "h", redis, level));
  }

  @Test
  void belowLevel9AHelloHasTheFormatOfEarlierBuilds() {
    Bytes old = hello(8, "redis.port=6379", "redis.cluster-port=7000");

    assertThat(old.at(0)).isEqualTo(1);
    assertThat(old).isEqualTo(hello(9, "redis.port=6379"));
  }

  @Test
  void fromLevel9AHelloTellsTheClusterPort() {
    Hello told = Hello.LAYOUT.decode(hello(9, "redis.port=6379", "redis.cluster-port=7000"));

    assertThat(told.plain()).isEqualTo(new Hello.Ports(6379, 0, 7000));
  }
}
