package io.raftwood.server.redis.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Role;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.raft.Replicated;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.redis.syntax.LockScript;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.http.TestServer;
import io.raftwood.server.redis.TestRedis;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A lock's script can be loaded and looked up by every user, also in MULTI. */
class ScriptRequestsTest {
  private static final String LOCK =
      "if redis.call('get',KEYS[1]) == ARGV[1] then return redis.call('del',KEYS[1]) end return 0";
  private static final String SHA = LockScript.digest(Bytes.utf8(LOCK));
  private static final String LOAD = "SCRIPT LOAD \"" + LOCK + "\"";
  private static final String EXISTS = "SCRIPT EXISTS " + SHA + " other";
  private static final String LOADED = "$40\r\n" + SHA + "\r\n";
  private static final String FOUND = "*2\r\n:1\r\n:0\r\n";

  private final InMemoryRedis redis = new InMemoryRedis();

  private volatile int groups = 1;
  private TestRedis server;

  @BeforeEach
  void start() throws IOException {
    AccessSettings access = new AccessSettings(true, 1_000, Optional.empty());
    server = new TestRedis(TestServer.settings().with(access), cluster());
    server.http.user("all", "p", Role.READ, Role.WRITE, Role.ADMIN);
    server.http.user("reader", "p", Role.READ);
    server.http.user("writer", "p", Role.WRITE);
    server.http.user("admin", "p", Role.ADMIN);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @ParameterizedTest
  @CsvSource({"1,all", "1,reader", "2,reader", "1,admin", "2,writer"})
  void aTransactionLoadsAndFindsIt(int groups, String user) throws IOException {

    this.groups = groups;
    try (RespClient client = connect(user);
        RespClient owner = connect("all")) {
      assertThat(exec(client, LOAD, "PING", EXISTS))
          .isEqualTo("*3\r\n" + LOADED + "+PONG\r\n" + FOUND);

      owner.ask("SET", "lock", "me");
      assertThat(owner.ask("EVALSHA", SHA, "1", "lock", "me")).isEqualTo(":1\r\n");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void theOtherCommandsRunOnceUnlessAWatchedKeyHasChanged(int groups) throws IOException {

    this.groups = groups;
    try (RespClient client = connect("all")) {
      assertThat(exec(client, "INCR n", LOAD, "INCR n", EXISTS))
          .isEqualTo("*4\r\n:1\r\n" + LOADED + ":2\r\n" + FOUND);
      client.ask("WATCH", "n", "absent");
      assertThat(client.send(LOAD + "\r\n").reply()).isEqualTo(LOADED);
      assertThat(client.send(EXISTS + "\r\n").reply()).isEqualTo(FOUND);
      client.ask("INCR", "n");
      assertThat(exec(client, LOAD, "INCR n")).isEqualTo("*-1\r\n");
      assertThat(client.ask("GET", "n")).isEqualTo("$1\r\n3\r\n");
    }
  }

  @Test
  void anotherScriptOfAReaderFailsAlone() throws IOException {
    try (RespClient client = connect("reader")) {
      assertThat(exec(client, "SCRIPT LOAD 'return 1'", "EXISTS n"))
          .startsWith("*2\r\n-NOPERM")
          .endsWith("\r\n:0\r\n");
    }
  }

  @Test
  void whatAReaderLoadsIsNotStoredAndGoesWithAFlush() throws IOException {
    try (RespClient reader = connect("reader");
        RespClient admin = connect("admin")) {
      assertThat(reader.send(LOAD + "\r\n").reply()).isEqualTo(LOADED);
      assertThat(reader.send(EXISTS + "\r\n").reply()).isEqualTo(FOUND);
      assertThat(redis.call("script", "exists", SHA))
          .isEqualTo(new RedisReply.Array(List.of(new RedisReply.Number(0))));
      admin.ask("SCRIPT", "FLUSH");
      assertThat(reader.ask("SCRIPT", "EXISTS", SHA)).isEqualTo("*1\r\n:0\r\n");
    }
  }

  @Test
  void whatAReaderLoadsRunsTwiceInAWritersTransaction() throws IOException {
    try (RespClient reader = connect("reader");
        RespClient client = connect("all")) {
      reader.send(LOAD + "\r\n").reply();
      String release = "EVALSHA " + SHA + " 1 lock me";
      assertThat(exec(client, "SET lock me", release, release))
          .isEqualTo("*3\r\n+OK\r\n:1\r\n:0\r\n");
    }
  }

  @Test
  void runningOneOfAThousandEvictsNoOther() throws IOException {
    try (RespClient reader = connect("reader");
        RespClient client = connect("all")) {
      for (int i = 1; i < 1_000; i++) {
        reader.ask("SCRIPT", "LOAD", LOCK + " -- " + i);
      }
      reader.ask("SCRIPT", "LOAD", LOCK);
      String other = LockScript.digest(Bytes.utf8(LOCK + " -- 1"));
      assertThat(client.ask("EVALSHA", other, "1", "lock", "me")).isEqualTo(":0\r\n");
      assertThat(client.ask("EVALSHA", SHA, "1", "lock", "me")).isEqualTo(":0\r\n");
    }
  }

  /** Else a client could never release its lock: it would load the script again and again. */
  @Test
  void theLastScriptIsKnownHoweverManyThereAre() throws IOException {
    try (RespClient reader = connect("reader");
        RespClient client = connect("all")) {
      String loaded = "";
      for (int i = 0; i <= 1_000; i++) {
        loaded = reader.ask("SCRIPT", "LOAD", LOCK + " -- " + i);
      }
      String digest = loaded.substring("$40\r\n".length()).strip();
      assertThat(client.ask("EVALSHA", digest, "1", "lock", "me")).isEqualTo(":0\r\n");
    }
  }

  /** Lua rejects it, and searching for the end of each of many would take quadratic time. */
  @Test
  void aTextWithAnUnfinishedCommentIsNoLockScript() throws IOException {
    try (RespClient reader = connect("reader")) {
      assertThat(reader.ask("SCRIPT", "LOAD", "--[[\n".repeat(780) + LOCK)).startsWith("-NOPERM");
      assertThat(reader.ask("SCRIPT", "LOAD", LOCK + " --[[")).startsWith("-NOPERM");
      assertThat(reader.ask("SCRIPT", "LOAD", "--[[\n]]" + LOCK + "--[[]]")).startsWith("$40");
    }
  }

  private RespClient connect(String user) throws IOException {
    RespClient client = server.connect();
    assertThat(client.ask("AUTH", user, "p")).isEqualTo("+OK\r\n");
    return client;
  }

  private static String exec(RespClient client, String... commands) throws IOException {
    client.ask("MULTI");
    for (String command : commands) {
      assertThat(client.send(command + "\r\n").reply()).as(command).isEqualTo("+QUEUED\r\n");
    }
    return client.ask("EXEC");
  }

  /** Refuses what a cluster of so many data groups refuses. */
  private RedisStore cluster() {
    return (command, options) -> {
      boolean transaction = command instanceof RedisTransaction;
      List<RedisCommand> calls =
          transaction ? ((RedisTransaction) command).calls() : List.of(command);
      if (transaction
          && groups > 1
          && calls.stream().anyMatch(call -> call.has(CommandFlag.ALL_GROUPS))) {
        return CompletableFuture.completedFuture(
            new Replicated<>(new RedisReply.Error("CROSSSLOT", "several groups"), -1, false));
      }
      return redis.execute(command, options);
    };
  }
}
