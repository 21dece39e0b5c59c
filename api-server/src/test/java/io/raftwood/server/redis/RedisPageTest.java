package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.fixtures.FreePorts;
import io.raftwood.redis.machine.RedisServer;
import io.raftwood.server.http.TestServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's table of commands is that of the server, and leaves out none of Redis 7.0. */
class RedisPageTest {
  private static final Path PAGE = Path.of("../docs/redis.md");
  private static final Pattern NAME = Pattern.compile("`([A-Z_-]+)`");
  private static final Pattern REPLY_NAME = Pattern.compile("\\$\\d+\r\n([\\w-]+)\r\n");
  private static final Pattern NO = Pattern.compile(" no( |[.:;].*)");

  @Test
  void itNamesEveryCommandThatThereIs() throws IOException {
    try (TestRedis server = new TestRedis(TestServer.settings());
        RespClient client = server.connect()) {
      assertThat(listed(NO.asMatchPredicate().negate()))
          .containsExactlyInAnyOrderElementsOf(commands(client));
    }
  }

  @Test
  void itNamesEveryCommandOfRedisOnce(@TempDir Path directory) throws IOException {
    Optional<Path> program = RedisServer.program();
    assumeTrue(program.isPresent(), "Redis is not installed");
    int port = FreePorts.take(1).get(0);
    RedisServer redis = RedisServer.start(program.get(), directory, "--port", "" + port);
    try (redis;
        RespClient client = new RespClient(new Socket(InetAddress.getLoopbackAddress(), port))) {
      assumeTrue(client.ask("INFO").contains("redis_version:7.0."), "this Redis is not 7.0");
      List<String> all = new ArrayList<>(commands(client));
      // Redis has it only when it runs as a Sentinel.
      all.add("SENTINEL");
      assertThat(listed(answer -> true)).containsExactlyInAnyOrderElementsOf(all);
    }
  }

  /** The commands in the rows whose second column is such an {@code answer}. */
  private static List<String> listed(Predicate<String> answer) throws IOException {
    String page = Files.readString(PAGE);
    return page.substring(page.indexOf("## Commands"), page.indexOf("## Limits"))
        .lines()
        .filter(line -> line.startsWith("| `"))
        .map(line -> line.split("\\|"))
        .filter(columns -> answer.test(columns[2]))
        .flatMap(columns -> names(NAME, columns[1]))
        .toList();
  }

  private static List<String> commands(RespClient client) throws IOException {
    return names(REPLY_NAME, client.ask("COMMAND", "LIST")).toList();
  }

  private static Stream<String> names(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(found -> found.group(1).toUpperCase(Locale.ROOT));
  }
}
