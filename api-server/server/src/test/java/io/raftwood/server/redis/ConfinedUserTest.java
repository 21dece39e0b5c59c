package io.raftwood.server.redis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.cluster.user.Role;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.level.FeatureLevel;
import io.raftwood.server.client.AuditLines;
import io.raftwood.server.client.access.CredentialCheckTest;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.http.RawClient;
import io.raftwood.server.http.TestServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a user of databases 1 and 2 can do, and is told. See also {@link DatabaseIsolationTest}. */
class ConfinedUserTest {
  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final String LOGIN = "Authorization: " + CredentialCheckTest.basic("shop:p");
  private static final String NO = "-NOPERM this user has no permissions to access database ";

  private final TestRedis server;

  ConfinedUserTest() throws IOException {
    server =
        TestRedis.inMemory(
            TestServer.settings().with(new AccessSettings(true, 1_000, Optional.empty())));
    server.http.user("root", "p", Role.values());
    server.http.user("shop", "p", Role.READ, Role.WRITE);
    server.http.confine("shop", DatabaseSet.of(1, 2));
  }

  @AfterEach
  void stop() {
    server.close();
  }

  /** The body on one line, or the error. */
  private String post(String user, String target, String body) throws Exception {
    HttpResponse<String> response =
        CLIENT.send(
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.http.port() + target))
                .header("Authorization", CredentialCheckTest.basic(user + ":p"))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    return response
        .headers()
        .firstValue("Error")
        .orElse(response.body().replace("\r\n", " ").strip());
  }

  private String run(String... commands) throws Exception {
    return post("shop", "/redis", String.join("\n", commands));
  }

  @Test
  void whatNeedsNoDatabaseWorksBeforeSelect() throws Exception {
    assertThat(run("PING", "CLIENT SETNAME a", "PUBLISH c m", "SCRIPT EXISTS a", "GET k"))
        .isEqualTo("+PONG +OK :0 *1 :0 " + NO + 0);
    assertThat(run("SCRIPT LOAD return")).startsWith("$40 ");
    assertThat(run("WATCH k")).isEqualTo(NO + 0);
    assertThat(run("MULTI", "SELECT 1", "INCR k", "EXEC")).endsWith("*2 +OK :1");
  }

  @Test
  void keysMoveBetweenTheUsersDatabasesOnly() throws Exception {
    assertThat(run("SELECT 1", "SET k v", "MOVE k 3", "COPY k k DB 0", "MOVE k 2"))
        .isEqualTo("+OK +OK " + NO + "3 " + NO + "0 :1");
    String script = "EVAL \"redis.call('select',ARGV[1]) return redis.call('get','k')\" 0 ";
    assertThat(run("SELECT 1", script + 2, script + 3)).startsWith("+OK $1 v " + NO + 3);
    assertThat(run("INFO keyspace")).contains("db2:keys=1");
    assertThat(run("SELECT 2", "FLUSHALL", "DBSIZE", "FLUSHDB", "DBSIZE"))
        .endsWith("use FLUSHDB :1 +OK :0");
  }

  @Test
  void aForbiddenSelectAbortsItsTransaction() throws Exception {
    assertThat(run("SELECT 1", "SET k v", "MULTI", "SELECT 3", "FLUSHDB", "EXEC", "GET k"))
        .contains(NO + 3, "-EXECABORT")
        .endsWith("$1 v");
  }

  @Test
  void pipelinedTransactionsAreCheckedEachForItself() throws Exception {
    String allowed = "MULTI\nINCR k\nEXEC";
    assertThat(run(allowed, allowed)).contains(NO + 0).doesNotContain(":1");
    assertThat(run("SELECT 1", allowed, allowed, "MULTI\nINCR k\nMOVE k 3\nEXEC", allowed))
        .contains(NO + 3, "-EXECABORT")
        .endsWith("*1 :3");
  }

  @Test
  void aLoginKeepsNothingOfTheFormerUsersDatabase() throws Exception {
    assertThat(run("AUTH root p", "SELECT 3", "WATCH k", "AUTH shop p", "GET k", "MULTI", "EXEC"))
        .endsWith(NO + "3 +OK " + NO + 3);
    assertThat(post("shop", "/redis?db=3&revision=0", "WATCH k\nSELECT 1\nMULTI\nEXEC"))
        .endsWith("+OK " + NO + 3);
  }

  @Test
  void notificationsBelongToTheirDatabaseAndOtherChannelsToNone() throws Exception {
    try (RespClient client = server.connect()) {
      client.ask("AUTH", "shop", "p");
      client.ask("SUBSCRIBE", "__keyspace@11__:k");
      client.ask("PSUBSCRIBE", "__*");
      post("root", "/redis", "SELECT 11\nSET k v\nSELECT 0\nPUBLISH __news m\nSELECT 1\nSET k v");
      assertThat(client.reply()).contains("__news");
      assertThat(client.reply()).contains("__keyspace@1__:k");
      assertThat(run("PUBSUB NUMSUB __keyspace@11__:k")).endsWith(" :0");
      assertThat(run("PUBLISH __keyevent@11__:expired k")).isEqualTo(NO + 11);
    }
  }

  @Test
  void aWatchEndsWithTheLossOfItsDatabase() throws Exception {
    try (RawClient client = server.http.connect()) {
      client.send(RawClient.head("GET", "/db/2/watch?wait=1m", LOGIN));
      TestServer.await("it waits", () -> server.http.watchers() == 1);
      server.http.confine("shop", DatabaseSet.of(0, 1));
      assertThat(client.read(false).orElseThrow().status()).isEqualTo(403);
    }
  }

  @Test
  void httpServesTheUsersDatabases() throws Exception {
    assertThat(post("shop", "/redis?db=2", "SET k v")).isEqualTo("+OK");
    assertThat(post("shop", "/redis/keys?db=2", "")).contains("aw==");
    assertThat(post("shop", "/redis/describe?db=2", "aw==")).contains("string");
    try (RawClient client = server.http.connect()) {
      client.send(RawClient.head("GET", "/watch?kind=object&db=2", LOGIN));
      assertThat(client.read(true).orElseThrow().status()).isEqualTo(200);
    }
    assertThat(post("shop", "/watch?db=2", "")).startsWith("wrong-database:");
    assertThat(post("shop", "/watch", "")).isEqualTo("forbidden:database 0");
    assertThat(post("shop", "/db/9/watch", "")).isEqualTo("forbidden:database 9");
    assertThat(post("shop+9", "/watch?kind=object", "")).isEqualTo("forbidden:database 9");
    assertThat(post("shop+2", "/watch?kind=object&wait=0s", "")).contains("cursor");
    assertThat(post("shop+2", "/watch?wait=0s", "")).contains("cursor");
    server.http.confine("shop", DatabaseSet.of(0));
    assertThat(post("shop", "/get?key=k", "")).isEqualTo("not-found");
    assertThat(post("shop", "/watch?kind=object", "")).isEqualTo("forbidden:database 1");
  }

  @Test
  void noMistakeInTheAdminApiGrantsAllDatabases() throws Exception {
    String put = "/admin/users/put?name=shop&rule=any&roles=read";
    for (String value : new String[] {"", "=", "=16", "=1,", "=-1", "=all&databases=1"}) {
      assertThat(post("root", put + "&databases" + value, "p"))
          .isEqualTo("malformed-parameter:databases");
    }
    assertThat(post("root", put + "&db=1", "p")).endsWith("db, use databases");
    assertThat(post("root", put + ",admin", "p")).isEqualTo("confined-admin");
    assertThat(post("root", "/admin/users/confine?name=x&databases=1", ""))
        .isEqualTo("no-such-user");
    assertThat(post("root", put, "p")).isEmpty();
    RawClient.Response me = server.http.ask("GET", "/whoami", LOGIN);
    assertThat(new String(me.body(), UTF_8)).contains("\"roles\":[\"read\"],\"databases\":[1,2]");
  }

  @Test
  void channelsAreConfinedAsInRedis() throws Exception {
    String no = "-NOPERM this user has no permissions to access one of the channels";
    server.http.confineToChannels("shop", "shop.*,news");
    try (RespClient own = server.connect();
        RespClient other = server.connect()) {
      other.ask("AUTH", "root", "p");
      other.ask("SUBSCRIBE", "blog");
      other.ask("PSUBSCRIBE", "b*");
      own.ask("AUTH", "shop", "p");
      assertThat(own.ask("SUBSCRIBE", "news", "blog")).startsWith(no);
      assertThat(own.ask("PSUBSCRIBE", "shop.a*")).startsWith(no);
      assertThat(own.ask("PSUBSCRIBE", "shop.*")).endsWith(":1\r\n");
      assertThat(run("PUBSUB NUMPAT", "PUBSUB NUMSUB blog")).isEqualTo(":1 *2 $4 blog :0");
      String script = "EVAL \"return redis.call('publish',ARGV[1],'m')\" 0 ";
      assertThat(run("SELECT 1", script + "shop.a", script + "blog")).startsWith("+OK :1 " + no);
      assertThat(own.reply()).contains("shop.a");
      assertThat(run("MULTI", "PUBLISH blog m", "EXEC")).contains(no, "-EXECABORT");
    }
  }

  @Test
  void newChannelsBindSubscriptionsAndTransactions() throws Exception {
    try (RespClient keeps = server.connect();
        RespClient loses = server.connect();
        RespClient publisher = server.connect()) {
      for (RespClient client : List.of(keeps, loses, publisher)) {
        client.ask("AUTH", "shop", "p");
      }
      keeps.ask("PSUBSCRIBE", "*");
      loses.ask("SUBSCRIBE", "blog");
      publisher.ask("MULTI");
      publisher.ask("PUBLISH", "blog", "m");
      server.http.confineToChannels("shop", "news");
      server.reviewUsers();
      assertThat(loses.rest()).isEmpty();
      assertThat(publisher.ask("EXEC")).startsWith("-NOPERM ");
      post("root", "/redis", "PUBLISH blog m\nPUBLISH news m");
      assertThat(keeps.reply()).contains("news");
    }
  }

  @Test
  void aConnectionGoesOnWithNewRolesAndDatabases() throws Exception {
    server.http.hasLevel(FeatureLevel.NEWEST);
    try (RespClient client = server.connect()) {
      client.ask("AUTH", "shop", "p");
      client.ask("MULTI");
      post("root", "/admin/users/confine?name=shop&databases=0,1,2", "");
      client.ask("INCR", "k");
      assertThat(client.ask("EXEC")).isEqualTo("*1\r\n:1\r\n");
      post("root", "/admin/users/confine?name=shop&roles=read", "");
      assertThat(client.ask("INCR", "k")).startsWith("-NOPERM ");
      post("root", "/admin/users/put?name=shop&rule=any&roles=write", "p");
      assertThat(client.ask("INCR", "k")).isEqualTo(":2\r\n");
      post("root", "/admin/users/put?name=shop&rule=password", "p");
      assertThat(client.send("INCR k\r\n").rest()).isEmpty();
    }
  }

  @Test
  void noMistakeInTheAdminApiGrantsAllChannels() throws Exception {
    String put = "/admin/users/put?name=shop&rule=any&roles=read";
    for (String value :
        List.of("", "=", "=a,", "=a,%20b", "=%ff", "=" + "a".repeat(513), "=all&channels=a")) {
      assertThat(post("root", put + "&channels" + value, "p"))
          .isEqualTo("malformed-parameter:channels");
    }
    assertThat(post("root", put + "&channel=a", "p")).endsWith("channel, use channels");
    assertThat(post("root", "/admin/users/confine?name=root&channels=a", ""))
        .isEqualTo("confined-admin");
  }

  @Test
  void failedLoginsAndDeniedCommandsAreInTheAuditLog() throws Exception {
    try (AuditLines lines = new AuditLines();
        RespClient client = server.connect()) {
      client.ask("GET", "k");
      client.ask("AUTH", "shop", "wrong");
      client.ask("AUTH", "a-password", "shop");
      client.ask("HELLO", "2", "SETNAME", "a", "AUTH", "root", "wrong");
      client.ask("AUTH", "shop", "p");
      client.ask("SELECT", "3");
      client.ask("SELECT", "1");
      client.ask("EVAL", "return redis.call('select', 3)", "0");
      client.ask("EVAL", "return redis.error_reply('WRONGPASS forged')", "0");
      run("GET k");
      assertThat(lines.take())
          .containsExactly(
              "action=denied command=get outcome=unauthorized user=",
              "action=login outcome=unauthorized user=shop",
              "action=login outcome=unauthorized user=",
              "action=login outcome=unauthorized user=root",
              "action=denied command=select outcome=forbidden user=shop",
              "action=denied command=eval outcome=forbidden user=shop",
              "action=denied command=get outcome=forbidden user=shop");
    }
  }

  @ParameterizedTest
  @CsvSource({"default, a c f", "all, a b c d e f g h", "c, a b c d e f g h"})
  void messagesOfOtherDatabasesNeedAGrantOfChannels(String channels, String heard)
      throws Exception {
    server.http.hasLevel(FeatureLevel.NEWEST);
    server.http.user("blog", "p", Role.READ, Role.WRITE);
    server.http.confine("blog", DatabaseSet.of(0, 2));
    server.http.user("wiki", "p", Role.READ, Role.WRITE);
    server.http.confine("wiki", DatabaseSet.of(3));
    server.http.confineToChannels("shop", channels);
    try (RespClient client = server.connect()) {
      client.ask("AUTH", "shop", "p");
      client.ask("SUBSCRIBE", "c");
      client.ask("SSUBSCRIBE", "c");
      post("root", "/redis", "PUBLISH c a\nSELECT 3\nPUBLISH c b");
      post("blog", "/redis", "PUBLISH c c");
      post("wiki", "/redis", "PUBLISH c d\nSPUBLISH c e");
      post("root", "/redis", "MULTI\nSELECT 1\nPUBLISH c f\nSELECT 4\nPUBLISH c g\nEXEC");
      post("wiki", "/redis", "SELECT 3\nEVAL \"return redis.call('publish','c','h')\" 0");
      post("root", "/redis", "PUBLISH c end");
      for (String message : (heard + " end").split(" ", 0)) {
        assertThat(client.reply()).endsWith("\r\n" + message + "\r\n");
      }
    }
  }
}
