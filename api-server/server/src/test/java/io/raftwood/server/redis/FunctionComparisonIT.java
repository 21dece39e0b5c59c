package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;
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
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Functions beside those of Redis and Valkey. */
class FunctionComparisonIT {
  private static final String REDIS_7 = "redis-server";
  private static final String REDIS_8 = "redis8-server";

  @TempDir Path directory;
  private final int port = FreePorts.take(1).get(0);

  private RedisServer start(String name) throws IOException {
    Optional<Path> program =
        name.equals(REDIS_7) ? RedisServer.program() : RedisServer.program(name);
    assumeTrue(program.isPresent(), name + " is not installed");
    return RedisServer.start(program.get(), directory, "--port", "" + port);
  }

  /** The requests of {@code function-cases.txt} get the same bytes, in both protocols. */
  @ParameterizedTest
  @ValueSource(strings = {REDIS_7, REDIS_8})
  void repliesAndErrorsAreThoseOfRedis(String name) throws IOException {
    RedisServer redis = start(name);
    SoftAssertions softly = new SoftAssertions();
    try (redis;
        TestRedis server = new TestRedis(TestServer.settings(), new InMemoryRedis());
        RespClient ours = server.connect();
        RespClient theirs = new RespClient(port)) {
      for (String protocol : List.of("2", "3")) {
        ours.ask("HELLO", protocol);
        theirs.ask("HELLO", protocol);
        for (String request : requests(name.equals(REDIS_7))) {
          softly
              .assertThat(ours.send(request).reply())
              .as("RESP%s: %s", protocol, request)
              .isEqualTo(theirs.send(request).reply());
        }
      }
    }
    softly.assertAll();
  }

  private static List<String> requests(boolean ofRedis7) throws IOException {
    try (InputStream in = FunctionComparisonIT.class.getResourceAsStream("function-cases.txt")) {
      return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1)
          .lines()
          .filter(line -> !line.startsWith("--") && (ofRedis7 || !line.startsWith("7 ")))
          .map(line ->
              line.replaceFirst("^(?:7 )?L\\b(.*)", "FUNCTION LOAD REPLACE \"#!lua name=l\\\\n$1\"")
                      .replaceAll("R([({])", "redis.register_function$1")
                  + "\r\n")
          .toList();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {REDIS_7, REDIS_8, "valkey-server"})
  void dumpsGoBothWaysUnderEachPolicy(String name) throws IOException {
    RedisServer redis = start(name);
    try (redis;
        TestRedis server = new TestRedis(TestServer.settings(), new InMemoryRedis());
        RespClient ours = server.connect();
        RespClient theirs = new RespClient(port)) {
      for (String policy : List.of("APPEND", "REPLACE", "FLUSH")) {
        for (String present : List.of("a f", "c h", "c g")) {
          String ourDump = dumpAndReplace(ours, present);
          String theirDump = dumpAndReplace(theirs, present);
          assertThat(restore(ours, theirDump, policy))
              .as("%s beside %s", policy, present)
              .isEqualTo(restore(theirs, ourDump, policy));
        }
      }
    }
  }

  /** Dumps the libraries a and b, and leaves only the library and function {@code present}. */
  private static String dumpAndReplace(RespClient client, String present) throws IOException {
    client.ask("FUNCTION", "FLUSH");
    load(client, "a f", 1);
    load(client, "b g", 2);
    String dump = client.ask("FUNCTION", "DUMP");
    client.ask("FUNCTION", "FLUSH");
    load(client, present, 3);
    return dump.substring(dump.indexOf('\n') + 1, dump.length() - 2);
  }

  /** The padding makes Redis compress the text. */
  private static void load(RespClient client, String names, int result) throws IOException {
    String text =
        "#!lua name=%c\nredis.register_function('%c', function() return %d end)%s"
            .formatted(names.charAt(0), names.charAt(2), result, " ".repeat(20_000));
    assertThat(client.ask("FUNCTION", "LOAD", text)).startsWith("$1");
  }

  private static List<String> restore(RespClient client, String dump, String policy)
      throws IOException {
    return List.of(
        client.ask("FUNCTION", "RESTORE", dump, policy),
        client.ask("FCALL", "f", "0"),
        client.ask("FCALL", "g", "0"),
        client.ask("FCALL", "h", "0"));
  }
}
