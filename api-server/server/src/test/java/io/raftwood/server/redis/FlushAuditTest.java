package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.cluster.user.Role;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.redis.store.ReplicatedRedisStore;
import io.raftwood.server.client.AuditLines;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.http.TestServer;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The audit log's lines for each way to flush, and to change libraries. */
class FlushAuditTest {
  private static final String HIDDEN =
      "EVAL \"redis.call('select',2) redis.pcall(ARGV[1]) return 7\" 0 ";
  private static final String SCRIPT = "EVAL \"return redis.call('flushdb')\" 0";

  private final AuditLines lines = new AuditLines();
  private TestRedis server;
  private String lastReply;

  private void serve(RedisStore store) throws IOException {
    server =
        new TestRedis(
            TestServer.settings().with(new AccessSettings(true, 1_000, Optional.empty())), store);
    server.http.user("root", "p", Role.values());
    server.http.user("reader", "p", Role.READ);
    server.http.user("shop", "p", Role.READ, Role.WRITE);
    server.http.confine("shop", DatabaseSet.of(1, 2));
  }

  @AfterEach
  void stop() {
    server.close();
    lines.close();
  }

  /** The values of the lines that a pipeline causes in database 1, without log indexes. */
  private String run(String user, String... commands) throws IOException {
    try (RespClient client = server.connect()) {
      client.ask("AUTH", user, "p");
      client.ask("SELECT", "1");
      client.send(String.join("\r\n", commands) + "\r\n");
      for (int i = 0; i < commands.length; i++) {
        lastReply = client.reply();
      }
    }
    return String.join("; ", lines.take()).replaceAll("action=flush |[a-z]+=|=[0-9]+", "").strip();
  }

  @Test
  void eachFlushHasOneLineWithItsPositions() throws IOException {
    serve(new InMemoryRedis());
    assertThat(run("shop", "FLUSHDB")).isEqualTo("1 flushdb ok shop data-0");
    assertThat(run("root", "CLIENT TRACKING ON NOLOOP", "FLUSHALL"))
        .isEqualTo("all flushall ok root data-0");
    assertThat(run("shop", "MULTI", "FLUSHDB", "SELECT 2", "FLUSHDB", "EXEC"))
        .isEqualTo("1,2 exec ok shop data-0");
    assertThat(run("shop", "MULTI", SCRIPT, "EXEC")).isEqualTo("1 exec ok shop data-0");
    assertThat(run("shop", "WATCH absent", SCRIPT)).isEqualTo("1 eval ok shop data-0");
    assertThat(run("shop", HIDDEN + "flushdb")).isEqualTo("2 eval ok shop data-0");
    assertThat(lastReply).startsWith(":7");
    assertThat(run("shop", "EVAL \"redis.call('flushdb') error('secret')\" 0"))
        .isEqualTo("1 eval ok shop data-0");
    assertThat(run("root", "SCRIPT FLUSH")).isEqualTo("script-flush ok root");
    assertThat(run("shop", HIDDEN + "dbsize", "KEYS *", "MULTI", "FLUSHDB", "DISCARD")).isEmpty();
  }

  @Test
  void missingRightsAreLogged() throws IOException {
    serve(new InMemoryRedis());
    assertThat(run("shop", "FLUSHALL")).isEqualTo("all flushall forbidden shop");
    assertThat(run("shop", HIDDEN + "flushall")).isEqualTo("all eval refused shop");
    assertThat(run("reader", "MULTI", "SELECT 2", "FLUSHDB", "EXEC"))
        .isEqualTo("2 flushdb forbidden reader");
    assertThat(run("reader", SCRIPT))
        .isEqualTo("1 eval forbidden reader; denied eval forbidden reader");
    assertThat(run("nobody", "FLUSHDB"))
        .isEqualTo("login unauthorized ; denied select unauthorized ; 0 flushdb unauthorized");
  }

  @Test
  void changesOfLibrariesAreLoggedAndNeedAllDatabases() throws IOException {
    serve(new InMemoryRedis());
    String load =
        "FUNCTION LOAD \"#!lua name=l\\nredis.register_function('f', function() return 7 end)\"";

    assertThat(run("root", load, load))
        .isEqualTo("function-load l ok root; function-load l refused root");
    assertThat(run("shop", load)).isEqualTo("function-load l forbidden shop");
    assertThat(lastReply).startsWith("-NOPERM this user has no permissions to change libraries");
    assertThat(
            run(
                "shop",
                "MULTI",
                "FUNCTION DELETE l",
                "EXEC",
                "FUNCTION FLUSH",
                "FUNCTION RESTORE x"))
        .isEqualTo(
            "function-delete l forbidden shop; function-flush forbidden shop;"
                + " function-restore forbidden shop");
    assertThat(run("reader", "FUNCTION FLUSH")).isEqualTo("function-flush forbidden reader");
    assertThat(run("shop", "FUNCTION LIST", "FCALL f 0")).isEmpty();
    assertThat(lastReply).startsWith(":7");
    assertThat(run("root", "MULTI", "FLUSHDB", "FUNCTION DELETE l", "EXEC", "FUNCTION FLUSH"))
        .isEqualTo("1 exec ok root data-0; function-delete l ok root; function-flush ok root");
  }

  @Test
  void aRefusalByTheSettingIsLogged() throws IOException {
    InMemoryRedis group = new InMemoryRedis();
    serve(new ReplicatedRedisStore(group, group, database -> false));
    assertThat(run("shop", "FLUSHDB", SCRIPT, "MULTI", "FLUSHDB", "EXEC"))
        .isEqualTo("1 flushdb refused shop; 1 eval refused shop; 1 exec refused shop");
  }

  @Test
  void aFlushThatIsUndoneIsNoSuccess() throws IOException {
    serve(new InMemoryRedis());
    assertThat(run("shop", "EVAL \"redis.call('flushdb') return string.rep('x',1e9)\" 0"))
        .isEqualTo("1 eval refused shop");
    assertThat(run("shop", "SET k u", "WATCH k", "SET k v", "MULTI", "FLUSHDB", "EXEC"))
        .isEqualTo("1 exec refused shop");
  }

  @Test
  void anUnknownOutcomeIsLoggedAsSuch() throws IOException {
    serve((command, options) ->
        CompletableFuture.failedFuture(new OutcomeUnknownException("no reply")));
    assertThat(run("shop", "FLUSHDB", SCRIPT))
        .isEqualTo("1 flushdb outcome-unknown shop; 1 eval outcome-unknown shop");
  }

  @Test
  void aPartialFlushIsNoRefusal() throws IOException {
    serve((command, options) ->
        CompletableFuture.completedFuture(
            new Replicated<>(RedisErrors.partialFlush("no leader"), -1, false)));
    assertThat(run("shop", "FLUSHDB")).isEqualTo("1 flushdb partial shop");
  }
}
