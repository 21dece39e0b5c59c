package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.redis.machine.RedisServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's table of commands leaves out none of Redis 7.0. */
class RedisPageIT {

  @Test
  void itNamesEveryCommandOfRedisOnce(@TempDir Path directory) throws IOException {
    Optional<Path> program = RedisServer.program();
    assumeTrue(program.isPresent(), "Redis is not installed");
    int port = FreePorts.take(1).get(0);
    RedisServer redis = RedisServer.start(program.get(), directory, "--port", "" + port);
    try (redis;
        RespClient client = new RespClient(port)) {
      assumeTrue(client.ask("INFO").contains("redis_version:7.0."), "this Redis is not 7.0");
      Set<String> all = new HashSet<>(RedisPageTest.commands(client));
      // SENTINEL, and the commands of later versions.
      all.addAll(RedisPageTest.supported());
      assertThat(RedisPageTest.listed(reply -> true)).containsExactlyInAnyOrderElementsOf(all);
    }
  }
}
