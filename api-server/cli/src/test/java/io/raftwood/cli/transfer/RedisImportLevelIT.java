package io.raftwood.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.CliRun;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.redis.machine.RedisServer;
import io.raftwood.server.http.RunningEndpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code raftwood import redis://...} into an HTTP edge that reports an old feature level. */
class RedisImportLevelIT {
  @Test
  void whatNeedsALaterLevelIsLeftOutAndTheRestArrives(@TempDir Path directory) throws IOException {
    assumeTrue(RedisServer.program("redis8-server").isPresent(), "Redis 8 is not installed");
    String port = FreePorts.take(1).get(0).toString();
    String state = directory.resolve("state").toString();
    try (RunningEndpoint node = RunningEndpoint.start();
        RedisServer redis =
            RedisServer.start(
                RedisServer.program("redis8-server").orElseThrow(), directory, "--port", port)) {
      node.isListed();
      redis.call(
          Stream.of("set k v", "rpush jobs a", "xadd orders * f v", "hsetex h ex 900 fields 1 f v")
              .map(call -> Stream.of(call.split(" ")).map(Bytes::utf8).toList())
              .toList());

      CliRun run =
          CliRun.of("import", "redis://127.0.0.1:" + port, "--state", state, "-e", node.address());

      assertThat(run.out() + run.err())
          .contains(
              "1 key written",
              "3 left out",
              "1 key ('h'): a hash with expiring fields needs feature level 7",
              "1 key ('jobs'): a list needs feature level 6",
              "1 key ('orders'): a stream needs feature level 6");
      assertThat(run.exitCode()).isEqualTo(1);
      assertThat(Files.readAllLines(Path.of(state + ".left-out"))).hasSize(3);
    }
  }
}
