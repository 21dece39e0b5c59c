package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.redis.machine.RedisServer;
import io.raftwood.server.http.TestServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random commands of several connections: each gets the replies and messages of Redis 7.0. */
class PubSubComparisonIT {
  private static final long SEED = Long.getLong("raftwood.redis.seed", 20261228);
  private static final int CALLS = Integer.getInteger("raftwood.redis.calls", 3000);
  private static final int CALLS_PER_ROUND = 100;

  /** The first only publishes, and the last speaks RESP3. */
  private static final int CONNECTIONS = 4;

  private static final String END = "end-of-step";

  private static final List<String> CHANNELS =
      List.of("news", "news", "nets", "n", "", "n*", "\u00ff\0", "x".repeat(5000));
  private static final List<String> PATTERNS =
      List.of("n*", "*s", "?e[t-w]s", "[^n]?", "n\\*", "", "news", "n**", "[", "x*x");
  private static final List<String> OF_KEYS =
      List.of("__keyspace@0__:k0", "__keyevent@0__:del", "__keyevent@1__:set");
  private static final List<String> PATTERNS_OF_KEYS =
      List.of("__key*__:*", "__keyspace@?__:k1", "*__:rename_*");

  private static final List<String> OF_SUBSCRIBERS =
      lines(
          """
          SUBSCRIBE c; SUBSCRIBE c c c; PSUBSCRIBE p; PSUBSCRIBE p p; SSUBSCRIBE c; SSUBSCRIBE c c
          UNSUBSCRIBE c; UNSUBSCRIBE c c; PUNSUBSCRIBE p; SUNSUBSCRIBE c c; SUBSCRIBE; SSUBSCRIBE
          UNSUBSCRIBE; PUNSUBSCRIBE; SUNSUBSCRIBE; PING; PING m; GET none; PUBLISH c m; RESET
          """);

  private static final List<String> OF_PUBLISHERS =
      lines(
          """
          PUBLISH c m; PUBLISH c m; PUBLISH c m; SPUBLISH c m; PUBLISH c; SPUBLISH c m m
          PUBSUB CHANNELS; PUBSUB CHANNELS p; PUBSUB SHARDCHANNELS; PUBSUB SHARDCHANNELS p
          PUBSUB NUMSUB; PUBSUB NUMSUB c c; PUBSUB SHARDNUMSUB c c; PUBSUB NUMPAT
          PUBSUB NUMPAT p; PUBSUB channels p p; PUBSUB what; PUBSUB
          MULTI, PUBLISH c m, SPUBLISH c m, PUBLISH c m, EXEC; MULTI, PUBLISH c m, DISCARD
          MULTI, PUBLISH c m, NOSUCH, EXEC; MULTI, PUBSUB NUMSUB c, PUBLISH c m, EXEC
          EVAL return{redis.call('publish',ARGV[1],ARGV[2]),redis.call('spublish',ARGV[1],1)} 0 c m
          EVAL return(redis.call('pubsub','numsub',ARGV[1])) 0 c
          """);

  private static final List<String> WRITES =
      lines(
          """
          SET k m; SET k m EX 1000; DEL k k; APPEND k m; HSET k f m; SADD k m; RENAME k k
          SELECT 0; SELECT 1; MULTI, SET k m, PUBLISH c m, DEL k, EXEC
          """);

  private final SplittableRandom random = new SplittableRandom(SEED);
  private final List<String> history = new ArrayList<>();

  /** Whether keys are written. Only otherwise is {@code *} used, which gets no notifications. */
  private boolean ofKeys;

  @TempDir Path directory;

  private static List<String> lines(String text) {
    return List.of(text.strip().split("; |\n"));
  }

  @Test
  void everyConnectionGetsWhatRedisSendsIt() throws IOException {
    Optional<Path> program = RedisServer.program();
    assumeTrue(program.isPresent(), "Redis is not installed");
    int port = FreePorts.take(1).get(0);
    String[] settings = {"--port", "" + port, "--notify-keyspace-events", "AKE"};
    RedisServer redis = RedisServer.start(program.get(), directory, settings);
    List<RespClient> theirs = new ArrayList<>();
    List<RespClient> ours = new ArrayList<>();
    try (redis;
        TestRedis server = new TestRedis(TestServer.settings(), new InMemoryRedis())) {
      for (int i = 0; i < CONNECTIONS; i++) {
        theirs.add(new RespClient(port));
        ours.add(server.connect());
      }
      for (int done = 0; done < CALLS; done += CALLS_PER_ROUND) {
        round(theirs, ours);
      }
    } finally {
      for (RespClient client : Stream.concat(theirs.stream(), ours.stream()).toList()) {
        client.close();
      }
    }
  }

  private void round(List<RespClient> theirs, List<RespClient> ours) throws IOException {
    history.clear();
    ofKeys = random.nextBoolean();
    theirs.get(CONNECTIONS - 1).ask("HELLO", "3");
    ours.get(CONNECTIONS - 1).ask("HELLO", "3");
    for (int i = 0; i < CALLS_PER_ROUND; i++) {
      int who = random.nextBoolean() ? 0 : random.nextInt(1, CONNECTIONS);
      boolean writes = ofKeys && random.nextBoolean();
      step(who, one(who > 0 ? OF_SUBSCRIBERS : writes ? WRITES : OF_PUBLISHERS), theirs, ours);
    }
    // A message too many would come before this reply.
    for (int who = 0; who < CONNECTIONS; who++) {
      step(who, "RESET", theirs, ours);
    }
  }

  private void step(int who, String template, List<RespClient> theirs, List<RespClient> ours)
      throws IOException {
    StringBuilder sent = new StringBuilder();
    for (String call : template.split(", ", 0)) {
      sent.append(
          RespClient.request(Stream.of(call.split(" ")).map(this::word).toArray(String[]::new)));
    }
    history.add(
        "\n" + who + ": " + sent.toString().replaceAll("x{99,}", "x...").replace("\r\n", " "));
    theirs.get(who).send(sent.toString());
    ours.get(who).send(sent.toString());
    int listeners = who == 0 || template.startsWith("PUBLISH") ? CONNECTIONS : 1;
    for (int i = 0; i < listeners; i++) {
      int each = (who + i) % CONNECTIONS;
      List<String> expected = untilEnd(theirs.get(each));
      List<String> got = new ArrayList<>();
      while (got.size() < expected.size()) {
        got.add(ours.get(each).reply());
      }
      assertThat(ordered(template, got))
          .as(() -> "connection " + each + " after " + history)
          .isEqualTo(ordered(template, expected));
    }
  }

  private static List<String> untilEnd(RespClient redis) throws IOException {
    List<String> frames = new ArrayList<>();
    for (String next = redis.ask("PING", END); !next.contains(END); next = redis.reply()) {
      frames.add(next);
    }
    return frames;
  }

  /** Redis has channels and patterns in hash tables; the messages of each keep their order. */
  private static List<String> ordered(String template, List<String> frames) {
    if (template.endsWith("UNSUBSCRIBE") || template.contains("CHANNELS")) {
      return frames.stream().flatMap(String::lines).sorted().toList();
    }
    return frames.stream().sorted(Comparator.comparing(PubSubComparisonIT::subscription)).toList();
  }

  private static String subscription(String frame) {
    List<String> lines = frame.lines().limit(5).toList();
    boolean pattern = lines.size() == 5 && lines.get(2).equals("pmessage");
    return pattern ? "p" + lines.get(4) : frame.contains("message\r\n") ? "message" : "";
  }

  private String word(String argument) {
    boolean special = random.nextInt(3) == 0;
    return switch (argument) {
      case "c" -> one(ofKeys && special ? OF_KEYS : CHANNELS);
      case "p" -> special ? one(ofKeys ? PATTERNS_OF_KEYS : List.of("*")) : one(PATTERNS);
      case "k" -> "k" + random.nextInt(2);
      case "m" -> special ? "" : "m" + random.nextInt(100);
      default -> argument;
    };
  }

  private String one(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
