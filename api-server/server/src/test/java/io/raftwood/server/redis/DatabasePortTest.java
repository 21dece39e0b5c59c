package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.redis.RedisLimits;
import io.raftwood.server.http.TestServer;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the port itself does about databases. */
class DatabasePortTest {

  private TestRedis server;
  private RespClient client;

  @BeforeEach
  void start() throws IOException {
    server = new TestRedis(TestServer.settings(), new InMemoryRedis());
    client = server.connect();
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    server.close();
  }

  /** The last reply. */
  private String ask(String... calls) throws IOException {
    String reply = "";
    for (String call : calls) {
      reply = client.ask(call.split(" "));
    }
    return reply;
  }

  @Test
  void aPipelinedSelectAppliesToTheCommandsAfterIt() throws IOException {
    ask("SET k 0", "SELECT 1", "SET k 1", "SELECT 0");
    client.send("GET k\r\nSELECT 1\r\nGET k\r\nGET k\r\nSELECT 0\r\nGET k\r\nGET k\r\n");
    for (String reply : List.of("0", "OK", "1", "1", "OK", "0", "0")) {
      assertThat(client.reply()).endsWith(reply + "\r\n");
    }
  }

  @Test
  void aWatchedKeyStaysInItsDatabase() throws IOException {
    assertThat(ask("SELECT 1", "WATCH k", "SELECT 2", "SET k v", "MULTI", "EXEC"))
        .isEqualTo("*0\r\n");
    assertThat(ask("SELECT 1", "WATCH k", "SELECT 2", "MOVE k 1", "MULTI", "EXEC"))
        .isEqualTo("*-1\r\n");
  }

  @Test
  void infoCountsTheKeysOfEachDatabase() throws IOException {
    assertThat(ask("INFO keyspace")).endsWith("\r\n# Keyspace\r\n\r\n");
    ask("MSET a 1 b 2", "SELECT 15", "SET a 1 EX 1000", "SADD s m", "EXPIRE s 1000", "SET b 1");
    String section = "# Keyspace\r\ndb0:keys=2,expires=0\r\ndb15:keys=3,expires=2\r\n";
    assertThat(ask("INFO")).contains("# Server", section);
    assertThat(ask("INFO server")).doesNotContain("Keyspace");

    client.ask("EVAL", "for i = 1, 9999 do redis.call('setex', i, 1000, '') end", "0");
    assertThat(ask("INFO keyspace")).containsPattern("db15:keys=10002,expires=1000[012]\r\n");
    client.ask(
        "EVAL",
        "for i = 1, 9999 do redis.call('setex', 'x' .. i, 1000, '') redis.call('set', 'y' .. i, '') end",
        "0");
    assertThat(ask("INFO keyspace"))
        .containsPattern("db15:keys=30000,expires=(18|19|20|21)\\d{3}\r\n");
  }

  @Test
  void aDeleteTakesMoreKeysThanOtherCommandsExceptInATransaction() throws IOException {
    String keys = " first" + " absent".repeat(RedisLimits.KEYS_MAX) + " last first";
    assertThat(
            ask(
                "SELECT 2",
                "MSET first 1 last 2 stays 3",
                "SELECT 1",
                "MULTI",
                "SELECT 2",
                "DEL" + keys,
                "EXEC"))
        .isEqualTo("*2\r\n+OK\r\n-ERR a command has at most 100000 keys, not 100003\r\n");
    assertThat(ask("WATCH none", "UNLINK" + keys)).isEqualTo(":2\r\n");
    assertThat(ask("DEL" + " stays".repeat(RedisLimits.DELETED_KEYS_MAX + 1)))
        .startsWith("-ERR a command has at most 335544 keys");
    assertThat(ask("DBSIZE")).isEqualTo(":1\r\n");
  }

  @Test
  void hitsAndMissesCountInEveryDatabase() throws IOException {
    assertThat(ask("SELECT 1", "SET k v", "GET k", "MGET k absent", "INFO stats"))
        .contains("keyspace_hits:2\r\n", "keyspace_misses:1\r\n");
  }

  @Test
  void infoDoesWithoutWhatItCannotWaitFor() throws IOException {
    assertThat(ask("MULTI", "INFO", "EXEC")).contains("# Server").doesNotContain("Keyspace");
    server.isNotReady();
    assertThat(ask("INFO")).contains("# Server").doesNotContain("Keyspace");
  }
}
