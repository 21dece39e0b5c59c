package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Role;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestCertificates;
import io.raftwood.server.client.access.ConnectionUser;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.http.TestHttpSettings;
import io.raftwood.server.http.TestServer;
import io.raftwood.server.redis.connection.RedisContext;
import io.raftwood.server.redis.resp.Request;
import io.raftwood.server.redis.session.ConnectionMemory;
import io.raftwood.server.redis.session.LocalEndpoint;
import io.raftwood.server.redis.session.ParsedRequest;
import io.raftwood.server.redis.session.Session;
import io.raftwood.tls.TlsIdentity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Statistics, the slow log, and commands that touch other clients. */
class ToolCommandsTest {
  private static final String OK = "+OK\r\n";

  /** No command is slow by itself. */
  private static final TestHttpSettings PATIENT =
      TestServer.settings().withSlow(Duration.ofMinutes(10));

  private static final AccessSettings USERS = new AccessSettings(true, 1_000, Optional.empty());

  @Test
  void infoCountsWhatWasServed() throws IOException {
    List<String> requests =
        List.of("SET k v", "GET k", "GET no", "MGET k no no", "GET", "NOSUCH", "SADD k m");
    try (TestRedis server = new TestRedis(TestServer.settings(), new InMemoryRedis());
        RespClient client = server.connect()) {
      int input = "INFO\r\n".length();
      int output = 0;
      server.expired.keys(3).add(7);
      server.expired.fields().add(9);
      for (String request : requests) {
        input += request.length() + 2;
        output += ask(client, request).length();
      }
      assertThat(ask(client, "INFO").lines())
          .contains(
              "total_connections_received:1",
              "total_commands_processed:6",
              "total_net_input_bytes:" + input,
              "total_net_output_bytes:" + output,
              "expired_keys:7",
              "expired_subkeys:9",
              "keyspace_hits:2",
              "keyspace_misses:3",
              "total_error_replies:3",
              "errorstat_ERR:count=2",
              "errorstat_WRONGTYPE:count=1")
          .doesNotContain("# Commandstats");
      assertThat(ask(client, "INFO all"))
          .containsPattern("\ncmdstat_get:calls=3,usec=\\d+,usec_per_call=\\d+\\.\\d\\d\r\n")
          .doesNotContain("cmdstat_unknown");
      exec(client, "GET k", "GET no", "SADD k m", "SELECT x");
      assertThat(ask(client, "INFO stats").lines())
          .contains("keyspace_hits:3", "keyspace_misses:4", "total_error_replies:5");
    }
  }

  @Test
  void scriptsCannotMakeTheErrorStatisticsGrowWithoutBound() throws IOException {
    try (TestRedis server = new TestRedis(TestServer.settings(), new InMemoryRedis());
        RespClient client = server.connect()) {
      client.ask("EVAL", "return {err = 'a:b=c d'}", "0");
      client.ask(
          "EVAL", "local t = {} for i = 1, 200 do t[i] = {err = 'E'..i..' x'} end return t", "0");
      String info = ask(client, "INFO");
      assertThat(info).contains("total_error_replies:201\r\n").doesNotContain("a:b");
      assertThat(info.lines().filter(line -> line.startsWith("errorstat_"))).hasSize(128);
    }
  }

  @Test
  void theSlowLogHasTheNewestCommandsInRedisShape() throws IOException {
    try (TestRedis server = new TestRedis(PATIENT);
        RespClient client = server.connect()) {
      replySlowly(server, "SET k " + "v".repeat(130), 20);
      String rest =
          "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n"
              + bulk("v".repeat(128) + "... (2 more bytes)")
              + bulk("127.0.0.1:1")
              + bulk("me");
      assertThat(ask(client, "SLOWLOG GET 1"))
          .matches("\\*1\r\n\\*6\r\n:0\r\n:\\d{10}\r\n:1\\d{9}\r\n" + Pattern.quote(rest));
      replySlowly(server, "DEL " + String.join(" ", Collections.nCopies(40, "k")), 20);
      assertThat(ask(client, "SLOWLOG GET 1")).contains("*32\r\n", bulk("... (10 more arguments)"));
      for (int i = 0; i < 130; i++) {
        replySlowly(server, "PING", 20);
      }
      assertThat(ask(client, "SLOWLOG LEN")).isEqualTo(":128\r\n");
      assertThat(ask(client, "SLOWLOG GET")).startsWith("*10\r\n*6\r\n:131\r\n");
      assertThat(ask(client, "SLOWLOG GET -1")).startsWith("*128\r\n");
      assertThat(exec(client, "SLOWLOG LEN", "SLOWLOG RESET", "SLOWLOG LEN"))
          .isEqualTo("*3\r\n:128\r\n+OK\r\n:0\r\n");
    }
  }

  @Test
  void theSlowLogShowsNoPassword() throws IOException {
    try (TestRedis server = new TestRedis(PATIENT);
        RespClient client = server.connect()) {
      for (String request :
          List.of(
              "AUTH secret",
              "AUTH a secret b",
              "HELLO 2 AUTH a secret",
              "CONFIG SET requirepass secret",
              "ACL SETUSER a >secret",
              "MIGRATE h 1 k 0 1 AUTH secret",
              "secret")) {
        replySlowly(server, request, 20);
      }
      assertThat(ask(client, "SLOWLOG GET -1")).startsWith("*5\r\n").doesNotContain("secret");
    }
  }

  @Test
  void latencyTellsOfTheLastAndTheLongestSlowCommand() throws IOException {
    try (TestRedis server = new TestRedis(PATIENT);
        RespClient client = server.connect()) {
      ask(client, "GET k");
      assertThat(ask(client, "LATENCY LATEST")).isEqualTo("*0\r\n");
      replySlowly(server, "GET k", 50);
      replySlowly(server, "GET k", 20);
      assertThat(ask(client, "LATENCY LATEST"))
          .matches("\\*1\r\n\\*4\r\n\\$7\r\ncommand\r\n:\\d{10}\r\n:1\\d{6}\r\n:3\\d{6}\r\n");
      assertThat(exec(client, "LATENCY RESET other", "LATENCY RESET", "LATENCY LATEST"))
          .isEqualTo("*3\r\n:0\r\n:1\r\n*0\r\n");
      replySlowly(server, "GET k", 20);
      assertThat(ask(client, "LATENCY RESET other COMMAND")).isEqualTo(":1\r\n");
      assertThat(ask(client, "LATENCY LATEST")).isEqualTo("*0\r\n");
    }
  }

  /** Reports {@code request} as answered {@code minutes} after it arrived. */
  private static void replySlowly(TestRedis server, String request, int minutes) {
    RedisContext context = server.context();
    InetSocketAddress address = new InetSocketAddress("127.0.0.1", 1);
    ConnectionUser user = context.shared().access().userOf(address, Optional::empty);
    ConnectionMemory memory = new ConnectionMemory(context.shared(), user);
    Session session =
        new Session(0, address, LocalEndpoint.plain(address), user, memory, Runnable::run);
    session.rename("me");
    List<Bytes> arguments = Stream.of(request.split(" ")).map(Bytes::utf8).toList();
    long arrival = System.nanoTime() - TimeUnit.MINUTES.toNanos(minutes);
    Request read = new Request(arguments, Optional.empty(), 0, 0);
    context.replied(
        session, ParsedRequest.of(read, context.commands(), arrival, 0), "ok", System.nanoTime());
  }

  @Test
  void clientsAreKilledByAddressOrByAllFilters() throws IOException {
    try (TestRedis server = new TestRedis(TestServer.settings());
        RespClient admin = server.connect();
        RespClient first = server.connect();
        RespClient second = server.connect();
        RespClient listener = server.connect();
        RespClient last = server.connect()) {
      String id = field(second, "id");
      String node = field(last, "laddr");
      ask(listener, "SUBSCRIBE +switch-master");
      assertThat(ask(admin, "CLIENT KILL " + field(first, "addr"))).isEqualTo(OK);
      assertThat(ask(admin, "CLIENT KILL ID " + id + " TYPE pubsub")).isEqualTo(":0\r\n");
      assertThat(ask(admin, "CLIENT KILL ID " + id + " TYPE normal")).isEqualTo(":1\r\n");
      assertThat(ask(admin, "CLIENT KILL TYPE pubsub")).isEqualTo(":1\r\n");
      assertThat(ask(last, "PING")).isEqualTo("+PONG\r\n");
      assertThat(ask(admin, "CLIENT KILL LADDR " + node)).isEqualTo(":1\r\n");
      for (RespClient killed : List.of(first, second, listener, last)) {
        assertThat(killed.rest()).isEmpty();
      }
      assertThat(admin.send("CLIENT KILL SKIPME no\r\nPING\r\n").rest()).isEqualTo(":1\r\n");
    }
  }

  @Test
  void aTransactionKillsOnlyIfItRuns() throws IOException {
    try (TestRedis server = new TestRedis(TestServer.settings(), new InMemoryRedis());
        RespClient admin = server.connect();
        RespClient other = server.connect()) {
      ask(admin, "WATCH k");
      ask(other, "SET k 1");
      assertThat(exec(admin, "CLIENT KILL TYPE normal")).isEqualTo("*-1\r\n");
      assertThat(ask(other, "PING")).isEqualTo("+PONG\r\n");
      assertThat(exec(admin, "CLIENT KILL TYPE normal")).isEqualTo("*1\r\n:1\r\n");
      assertThat(other.rest()).isEmpty();
    }
  }

  @Test
  void whatShowsOrTouchesOthersIsForAdmins() throws IOException {
    try (TestRedis server = new TestRedis(TestServer.settings().with(USERS));
        RespClient client = server.connect()) {
      server.http.user("default", "p", Role.ADMIN);
      server.http.user("anna", "p", Role.READ, Role.WRITE);
      server.http.user("carl", "p", Role.WRITE);
      assertThat(ask(client, "ACL WHOAMI")).startsWith("-NOAUTH ");
      assertThat(ask(client, "AUTH anna p")).isEqualTo(OK);
      assertThat(ask(client, "ACL WHOAMI")).isEqualTo(bulk("anna"));
      assertThat(ask(client, "LATENCY LATEST")).startsWith("*");
      for (String request :
          List.of(
              "SLOWLOG GET", "SLOWLOG LEN", "SLOWLOG RESET", "LATENCY RESET", "CLIENT KILL ID 1")) {
        assertThat(ask(client, request)).as(request).startsWith("-NOPERM ");
        assertThat(exec(client, request)).as(request).startsWith("*1\r\n-NOPERM ");
      }
      assertThat(ask(client, "AUTH carl p")).isEqualTo(OK);
      assertThat(ask(client, "MEMORY USAGE k")).startsWith("-NOPERM ");
    }
  }

  @Test
  void aUserIsKilledWithTheClientsOfItsCertificate() throws IOException {
    try (TestRedis server =
            new TestRedis(TestServer.settings().with(USERS), Optional.of(TestServer.https(true)));
        RespClient admin = server.connect();
        RespClient byPassword = server.connect();
        RespClient byCertificate = connectAsAnna(server)) {
      server.http.user("default", "p", Role.ADMIN);
      server.http.user("anna", "p", Role.READ);
      ask(admin, "AUTH p");
      ask(byPassword, "AUTH anna p");
      ask(byCertificate, "PING");
      assertThat(ask(admin, "CLIENT KILL USER default")).isEqualTo(":0\r\n");
      assertThat(ask(admin, "CLIENT KILL USER anna")).isEqualTo(":2\r\n");
      assertThat(byPassword.rest()).isEmpty();
      assertThat(byCertificate.rest()).isEmpty();
    }
  }

  @Test
  void clientInfoNamesTheUserOfTheLoginElseOfTheCertificate() throws IOException {
    try (TestRedis server =
            new TestRedis(TestServer.settings().with(USERS), Optional.of(TestServer.https(true)));
        RespClient client = connectAsAnna(server)) {
      server.http.user("anna", "p", Role.ADMIN);
      server.http.user("carl", "p", Role.READ);
      assertThat(field(client, "user")).isEqualTo("anna");
      assertThat(ask(client, "AUTH carl p")).isEqualTo(OK);
      assertThat(ask(client, "AUTH anna wrong")).startsWith("-WRONGPASS ");
      assertThat(field(client, "user")).isEqualTo("carl");
      assertThat(exec(client, "CLIENT INFO")).contains(" user=carl ");
      ask(client, "RESET");
      assertThat(field(client, "user")).isEqualTo("anna");
    }
  }

  private static RespClient connectAsAnna(TestRedis server) throws IOException {
    return new RespClient(
        TlsIdentity.load(TestCertificates.client("anna"))
            .context()
            .getSocketFactory()
            .createSocket(InetAddress.getLoopbackAddress(), server.encryptedPort()));
  }

  private static String ask(RespClient client, String request) throws IOException {
    return client.send(request + "\r\n").reply();
  }

  private static String exec(RespClient client, String... requests) throws IOException {
    ask(client, "MULTI");
    for (String request : requests) {
      ask(client, request);
    }
    return ask(client, "EXEC");
  }

  private static String field(RespClient client, String name) throws IOException {
    return Stream.of(ask(client, "CLIENT INFO").split("\\s"))
        .filter(field -> field.startsWith(name + "="))
        .findFirst()
        .orElseThrow()
        .substring(name.length() + 1);
  }

  private static String bulk(String text) {
    return "$" + text.length() + "\r\n" + text + "\r\n";
  }
}
