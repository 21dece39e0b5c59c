package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.redis.machine.RedisServer;
import io.raftwood.server.http.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random transactions of one client, while another writes and deletes, compared with Redis 7.0. */
class TransactionComparisonIT {
  private static final long SEED = Long.getLong("raftwood.redis.seed", 20261222);
  private static final int ROUNDS = Integer.getInteger("raftwood.redis.rounds", 50);
  private static final int CALLS_PER_ROUND = 40;

  private static final List<String> OF_TRANSACTIONS =
      List.of(
          "MULTI", "MULTI", "EXEC", "EXEC", "EXEC", "DISCARD", "WATCH k", "WATCH k k", "UNWATCH");
  private static final List<String> WRITES =
      List.of(
          "SET k 1",
          "SET k a",
          "INCR k",
          "APPEND k 1",
          "SETNX k 1",
          "HSET k f 1",
          "SADD k 1",
          "RPUSH k 1 2",
          "SELECT d");
  private static final List<String> OTHERS =
      List.of(
          "GET k",
          "GET k",
          "DEL k",
          "DEL k k",
          "GETDEL k",
          "RENAME k k",
          "COPY k k",
          "COPY k k DB d",
          "MOVE k d",
          "SELECT 16",
          "SELECT 4294967296",
          "EVAL redis.call('select',ARGV[1]);return(redis.call('exists',KEYS[1])) 1 k d",
          "EXPIRE k 0",
          "EXPIRE k 1000",
          "PERSIST k",
          "MGET k k",
          "TYPE k",
          "STRLEN k",
          "HDEL k f",
          "SREM k 1",
          "HGET k f",
          "SCARD k",
          "LPOP k",
          "RPOP k 3",
          "LMPOP 2 k k LEFT",
          "LMOVE k k LEFT RIGHT",
          "LREM k -1 1",
          "LTRIM k 0 1",
          "LINSERT k AFTER 2 1",
          "LRANGE k 0 -1",
          "EVAL return(redis.pcall('incr',KEYS[1])) 1 k",
          "EVAL_RO return(redis.call('get',KEYS[1])) 1 k",
          "PING",
          "ECHO k",
          "SET k 1 WHAT",
          "INCRBY k x",
          "INCRBY k 9223372036854775807",
          "DECRBY k -9223372036854775808",
          "GETRANGE k -9223372036854775808 9223372036854775807",
          "ZADD k -inf a inf b",
          "ZINCRBY k inf a",
          "ZRANGE k 100 -9223372036854775808",
          "ZREMRANGEBYRANK k 9223372036854775807 -9223372036854775808",
          "PEXPIRE k -9223372036854775808",
          "GET",
          "NOSUCH k",
          "RESET",
          "CLIENT GETNAME");

  private final SplittableRandom random = new SplittableRandom(SEED);

  @TempDir Path directory;

  /** A call of one of the two clients. */
  private record Said(boolean byOther, String call, String reply) {
    @Override
    public String toString() {
      return "\n" + (byOther ? "other " : "") + call + " -> " + reply.replace("\r\n", " ");
    }
  }

  @Test
  void transactionsEndAsThoseOfRedisDo() throws IOException {
    Optional<Path> program = RedisServer.program();
    assumeTrue(program.isPresent(), "Redis is not installed");
    int port = FreePorts.take(1).get(0);
    Process redis = start(program.get(), port);
    try (TestRedis ours = new TestRedis(TestServer.settings(), new InMemoryRedis())) {
      Await.value(Duration.ofMinutes(1), () -> "redis-server listens", () -> connect(port)).close();
      Files.delete(directory.resolve("redis-server"));
      for (int i = 0; i < ROUNDS; i++) {
        List<Said> calls = calls();
        assertThat(play(calls, ours.port())).isEqualTo(play(calls, port));
      }
    } finally {
      redis.destroyForcibly().onExit().join();
    }
  }

  private Process start(Path program, int port) throws IOException {
    // Its name tells the program what to be.
    Path server = Files.createSymbolicLink(directory.resolve("redis-server"), program);
    return new ProcessBuilder(
            server.toString(), "--port", "" + port, "--bind", "127.0.0.1", "--save", "")
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("log").toFile())
        .directory(directory.toFile())
        .start();
  }

  private static Optional<RespClient> connect(int port) {
    try {
      return Optional.of(new RespClient(port));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private List<Said> calls() {
    List<Said> calls = new ArrayList<>();
    for (int i = 0; i < CALLS_PER_ROUND; i++) {
      boolean byOther = random.nextInt(5) == 0;
      int kind = byOther ? 0 : random.nextInt(4);
      List<String> choices = kind < 2 ? WRITES : kind == 2 ? OTHERS : OF_TRANSACTIONS;
      String call =
          byOther && random.nextBoolean() ? "DEL k" : choices.get(random.nextInt(choices.size()));
      StringBuilder named = new StringBuilder();
      for (String argument : call.split(" ")) {
        String chosen = argument.equals("d") ? "" + random.nextInt(2) : argument;
        named.append(argument.equals("k") ? "k" + random.nextInt(3) : chosen).append(' ');
      }
      calls.add(new Said(byOther, named.toString().strip(), ""));
    }
    return calls;
  }

  private static List<Said> play(List<Said> calls, int port) throws IOException {
    List<Said> said = new ArrayList<>();
    try (RespClient one = connect(port).orElseThrow();
        RespClient other = connect(port).orElseThrow()) {
      other.ask("FLUSHALL");
      for (Said call : calls) {
        String reply = (call.byOther() ? other : one).ask(call.call().split(" "));
        said.add(new Said(call.byOther(), call.call(), reply));
      }
    }
    return said;
  }
}
