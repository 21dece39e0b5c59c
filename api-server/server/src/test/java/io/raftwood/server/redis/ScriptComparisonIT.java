package io.raftwood.server.redis;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.redis.machine.RedisServer;
import io.raftwood.server.http.TestServer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The scripts of {@code script-cases.txt} get the bytes that Redis 7.0 sends, in both protocols.
 */
class ScriptComparisonIT {
  @Test
  void repliesAndErrorsAreThoseOfRedis(@TempDir Path directory) throws IOException {
    Optional<Path> program = RedisServer.program();
    assumeTrue(program.isPresent(), "Redis is not installed");
    int port = FreePorts.take(1).get(0);
    RedisServer redis = RedisServer.start(program.get(), directory, "--port", "" + port);
    SoftAssertions softly = new SoftAssertions();
    try (redis;
        TestRedis ours = new TestRedis(TestServer.settings(), new InMemoryRedis())) {
      for (String script : scripts()) {
        for (String protocol : List.of("2", "3")) {
          softly
              .assertThat(replies(ours.port(), protocol, script))
              .as("RESP%s: %s", protocol, script)
              .isEqualTo(replies(port, protocol, script));
        }
      }
    }
    softly.assertAll();
  }

  private static List<String> scripts() throws IOException {
    try (InputStream in = ScriptComparisonIT.class.getResourceAsStream("script-cases.txt")) {
      return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1)
          .lines()
          .filter(line -> !line.isEmpty() && !line.startsWith("--"))
          .map(line -> line.startsWith("#!") ? line.replace("\\n", "\n") : line)
          .toList();
    }
  }

  private static String replies(int port, String protocol, String script) throws IOException {
    try (RespClient client = new RespClient(port)) {
      client.ask("HELLO", protocol);
      return client
          .send(RespClient.request("EVAL", script, "1", "key", "argument"))
          .send(RespClient.request("EVAL_RO", script, "0"))
          .send(RespClient.request("SCRIPT", "LOAD", script))
          .endInput()
          .rest();
    }
  }
}
