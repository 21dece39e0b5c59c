package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.fixtures.InMemoryBlocking;
import io.raftwood.redis.machine.RedisServer;
import io.raftwood.server.http.TestServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random commands of several connections, at two nodes and at Redis 7.0. After each one the same
 * connections must have the same replies, and the same must be blocked. {@code
 * -Draftwood.redis.calls=N} sends more, {@code -Draftwood.redis.seed=N} others.
 *
 * <p>Each command fills one key at most, and where moves wait, with one element: the order in which
 * the waits of different keys are served is not that of Redis. Results are stored under free names
 * only: Redis 7.0 wakes nobody when one replaces a key of another type.
 */
class BlockingComparisonIT {
  private static final long SEED = Long.getLong("raftwood.redis.seed", 20261228);
  private static final int CALLS = Integer.getInteger("raftwood.redis.calls", 4000);
  private static final int CALLS_PER_ROUND = 100;
  private static final int CONNECTIONS = 6;

  private static final String POPS =
      "blpop $k $t|brpop $k $k $t|blpop $k $k $k $t|blmpop $t 2 $k $k $end|llen $k|type $k"
          + "|blmpop $t 1 $k $end count $n|lrange $k 0 -1|del $k|del $k $k|select $db|lpop $k"
          + "|rpush $k $v|lpush $k $v|set $k $v";

  private static final List<String> ROUNDS =
      List.of(
          POPS
              + "|bzpopmin $k $t|bzpopmax $k $k $t|bzmpop $t 2 $k $k $side count $n|hello $resp"
              + "|bzmpop $t $n $k $side|rpush $k $v $v $v|zadd $k $n $v 1.5 $v|zadd $k -inf $v"
              + "|rename $k $k|copy $k $k replace|move $k $db"
              + "|eval redis.call('del',KEYS[2]);redis.pcall('sort',KEYS[1],'store',KEYS[2]) 2 $k $k"
              + "|eval redis.call('del',KEYS[1]);redis.pcall('zunionstore',KEYS[1],1,KEYS[2]) 2 $k $k"
              + "|zrange $k 0 -1 withscores|blmpop $t 1 $k $end count"
              + "|eval redis.call('del',KEYS[1]);return(redis.call('lpush',KEYS[1],1,2)) 1 $k",
          POPS + "|blmove $k $k $end $end $t|brpoplpush $k $k $t|lmove $k $k $end $end",
          "xadd $k $v f v|xadd $k $v f v|xadd $k $v f v|xgroup create $k $g $ mkstream"
              + "|xgroup create $k $g 0 mkstream|xgroup destroy $k $g|del $k|xlen $k|hello $resp"
              + "|xread block $ms streams $k $id|xread count $n block $ms streams c a $id $id"
              + "|xreadgroup group $g $c block $ms streams $k $new|xpending $k $g|select $db"
              + "|xreadgroup group $g $c count 1 block $ms noack streams a b > $new"
              + "|xreadgroup group $g $c count $n block 0 streams $k >|xgroup create $k g $ mkstream");

  private static final Map<String, String> PARTS =
      Map.ofEntries(
          Map.entry("$k", "a b c"),
          Map.entry("$t", "0 0 0 0 0 0 0 0 0 0 0 0 0.0 1000 999.5 1e3 -1 x nan"),
          Map.entry("$ms", "0 0 0 0 0 0 1000000 -1 0.5"),
          Map.entry("$n", "1 1 2 2 3 0 -1 9223372036854775807"),
          Map.entry("$end", "left right LEFT RIGHT left right left right up"),
          Map.entry("$side", "min max MIN max left"),
          Map.entry("$id", "$ $ $ $ $ $ 0 99999999999 > x"),
          Map.entry("$new", "> > > > > > 0 $"),
          Map.entry("$g", "g g g h"),
          Map.entry("$c", "x y"),
          Map.entry("$db", "0 0 0 7"),
          Map.entry("$resp", "2 3"));

  private final SplittableRandom random = new SplittableRandom(SEED);
  private final List<String> history = new ArrayList<>();
  private long values;

  @TempDir Path directory;

  /** The connections to one store. */
  private static final class Side implements AutoCloseable {
    final List<RespClient> controls = new ArrayList<>();
    final List<RespClient> clients = new ArrayList<>();
    final List<String> ids = new ArrayList<>();

    Side(int... ports) throws IOException {
      for (int port : ports) {
        controls.add(connect(port));
      }
      for (int i = 0; i < CONNECTIONS; i++) {
        clients.add(connect(ports[i % ports.length]));
        ids.add(clients.get(i).ask("client", "id").substring(1).strip());
      }
    }

    private static RespClient connect(int port) throws IOException {
      return new RespClient(port);
    }

    int blocked() throws IOException {
      int blocked = 0;
      for (RespClient control : controls) {
        blocked += control.ask("info", "clients").split("blocked_clients:", 2)[1].charAt(0) - '0';
      }
      return blocked;
    }

    /** A call that was woken in vain cannot be unblocked until it waits again. */
    String unblock(int client, String reason) throws IOException {
      RespClient control = controls.get(client % controls.size());
      while (control.ask("client", "unblock", ids.get(client), reason).equals(":0\r\n")
          && !clients.get(client).hasInput()) {
        Thread.onSpinWait();
      }
      return clients.get(client).reply();
    }

    @Override
    public void close() throws IOException {
      for (RespClient client : Stream.concat(controls.stream(), clients.stream()).toList()) {
        client.close();
      }
    }
  }

  @Test
  void blockedClientsAreServedAsByRedis() throws IOException {
    Optional<Path> program = RedisServer.program();
    assumeTrue(program.isPresent(), "Redis is not installed");
    int port = FreePorts.take(1).get(0);
    RedisServer server = RedisServer.start(program.get(), directory, "--port", "" + port);
    try (server;
        InMemoryBlocking cluster = new InMemoryBlocking(true);
        TestRedis leader = new TestRedis(TestServer.settings(), TestBackend.of(cluster, "n1"));
        TestRedis follower = new TestRedis(TestServer.settings(), TestBackend.of(cluster, "n2"));
        Side redis = new Side(port);
        Side ours = new Side(leader.port(), follower.port())) {
      for (int round = 0; round < CALLS / CALLS_PER_ROUND; round++) {
        history.clear();
        try {
          play(ROUNDS.get(round % ROUNDS.size()).split("\\|", 0), redis, ours);
        } catch (IOException | AssertionError e) {
          throw new AssertionError("seed %d, round %d: %s".formatted(SEED, round, history), e);
        }
      }
    }
  }

  private void play(String[] templates, Side redis, Side ours) throws IOException {
    Set<Integer> waiting = new TreeSet<>();
    for (int i = 0; i < CALLS_PER_ROUND; i++) {
      int client = random.nextInt(CONNECTIONS);
      if (!waiting.contains(client)) {
        send(client, expand(templates[random.nextInt(templates.length)]), waiting, redis, ours);
      } else if (waiting.size() == CONNECTIONS || random.nextInt(6) == 0) {
        waiting.remove(client);
        unblock(client, redis, ours);
      } else {
        i--;
      }
    }
    for (int client : waiting) {
      unblock(client, redis, ours);
    }
    redis.controls.get(0).ask("flushall");
    ours.controls.get(0).ask("flushall");
  }

  private void unblock(int client, Side redis, Side ours) throws IOException {
    String reason = random.nextBoolean() ? "timeout" : "error";
    history.add(client + ": unblocked by " + reason);
    assertThat(ours.unblock(client, reason)).isEqualTo(redis.unblock(client, reason));
  }

  private void send(int client, String[] call, Set<Integer> waiting, Side redis, Side ours)
      throws IOException {
    history.add(client + ": " + String.join(" ", call));
    redis.clients.get(client).send(RespClient.request(call));
    ours.clients.get(client).send(RespClient.request(call));
    waiting.add(client);
    do {
      for (int other : List.copyOf(waiting)) {
        if (redis.clients.get(other).hasInput()) {
          waiting.remove(other);
          String expected = redis.clients.get(other).reply();
          String actual = ours.clients.get(other).reply();
          if (!call[0].equals("hello")) {
            assertThat(actual).as("the reply to %d", other).isEqualTo(expected);
          }
        }
      }
    } while (redis.blocked() != waiting.size());
    while (waiting.contains(client) && ours.blocked() != waiting.size()) {
      for (int other : waiting) {
        assertThat(ours.clients.get(other).hasInput()).as("%d has a reply", other).isFalse();
      }
    }
  }

  private String[] expand(String template) {
    return Stream.of(template.split(" "))
        .map(argument ->
            argument.equals("$v") ? "" + ++values : PARTS.getOrDefault(argument, argument))
        .map(choices -> choices.split(" ", 0))
        .map(choices -> choices[random.nextInt(choices.length)])
        .toArray(String[]::new);
  }
}
