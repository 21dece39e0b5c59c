package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.Checkout;
import io.raftwood.server.http.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The manual's table of commands is that of the server. */
class RedisPageTest {
  private static final Path PAGE = Checkout.path("docs/redis/commands.md");
  private static final Pattern NAME = Pattern.compile("`([A-Z_.-]+)`");
  private static final Pattern REPLY_NAME = Pattern.compile("\\$\\d+\r\n([\\w.-]+)\r\n");
  private static final Pattern NO = Pattern.compile(" no( |[.:;].*)");

  @Test
  void itNamesEveryCommandThatThereIs() throws IOException {
    try (TestRedis server = new TestRedis(TestServer.settings());
        RespClient client = server.connect()) {
      assertThat(supported()).containsExactlyInAnyOrderElementsOf(commands(client));
    }
  }

  static List<String> supported() throws IOException {
    return listed(NO.asMatchPredicate().negate());
  }

  /** The commands in the rows whose second column is such an {@code reply}. */
  static List<String> listed(Predicate<String> reply) throws IOException {
    String page = Files.readString(PAGE);
    return page.substring(page.indexOf("## Commands"), page.indexOf("## Limits"))
        .lines()
        .filter(line -> line.startsWith("| `"))
        .map(line -> line.split("\\|"))
        .filter(columns -> reply.test(columns[2]))
        .flatMap(columns -> names(NAME, columns[1]))
        .toList();
  }

  static List<String> commands(RespClient client) throws IOException {
    return names(REPLY_NAME, client.ask("COMMAND", "LIST")).toList();
  }

  private static Stream<String> names(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(found -> found.group(1).toUpperCase(Locale.ROOT));
  }
}
