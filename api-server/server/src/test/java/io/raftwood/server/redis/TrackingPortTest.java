package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.raftwood.bench.client.RespClient;
import io.raftwood.cluster.user.Role;
import io.raftwood.fixtures.Await;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.http.TestServer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Client-side caching at the port. The writer tracks too, so the reply to its write follows the
 * invalidations, and a {@code PING} then shows all that a client was told.
 */
class TrackingPortTest {
  private static final String OK = "+OK\r\n";

  private final List<RespClient> clients = new ArrayList<>();
  private TestRedis server;
  private RespClient client;
  private RespClient writer;

  @BeforeEach
  void start() throws IOException {
    server =
        TestRedis.inMemory(
            TestServer.settings().with(new AccessSettings(true, 1_000, Optional.empty())));
    server.http.user("default", "p", Role.READ, Role.WRITE, Role.ADMIN);
    server.http.user("anna", "p", Role.READ);
    server.http.confine("anna", DatabaseSet.of(2));
    client = connect("3 AUTH default p");
    writer = connect("2 AUTH default p");
    assertThat(ask(writer, "CLIENT TRACKING ON OPTIN")).isEqualTo(OK);
  }

  @AfterEach
  void stop() throws IOException {
    for (RespClient each : clients) {
      each.close();
    }
    server.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ON                      | GET a; GET b                                            | a b
          ON                      | MGET a c                                                | a c
          ON                      | HGETALL a; LRANGE b 0 1; TTL c                          | a b c
          ON                      | SET x 1; GET b; SET y 1                                 | b
          ON                      | DEL a; WATCH b; GET c                                   | c
          ON                      | MULTI; GET a; SET x 1; EXEC; MULTI; GET b; DISCARD      | a
          ON                      | EVAL 'return 1' 1 a; EVAL_RO 'return 1' 1 b             | a b
          ON                      | GET a; CLIENT TRACKING OFF; CLIENT TRACKING ON; GET b   | b
          ON                      | GET a; RESET; HELLO 3 AUTH default p; GET b             | ``
          ON                      | GET a; HELLO 2                                          | ``
          ON OPTIN                | GET a; CLIENT CACHING YES; GET b; GET c                 | b
          ON OPTIN                | CLIENT CACHING YES; MULTI; PTTL a; GET b; EXEC; GET c   | a b
          ON OPTIN                | MULTI; CLIENT CACHING YES; GET a; EXEC; GET b           | a
          ON OPTOUT               | GET a; CLIENT CACHING NO; GET b; GET c                  | a c
          ON OPTOUT               | CLIENT CACHING NO; SET x 1; GET b; SET y 1              | b
          ON BCAST                | PING                                                    | a b c
          ON BCAST PREFIX a       | GET b; CLIENT TRACKING ON BCAST PREFIX c PREFIX bb      | a c
          """)
  void theModeDecidesWhichKeysAreTracked(String mode, String requests, String keys)
      throws IOException {
    assertThat(ask(client, "CLIENT TRACKING " + mode + ";" + requests)).doesNotContain("\n-");
    ask(writer, "MSET a 1 b 1 c 1");
    assertThat(told(client)).isEqualTo(invalidations(keys));
  }

  @Test
  void aClientsOwnWriteInvalidatesBeforeItsNextReply() throws IOException {
    ask(client, "CLIENT TRACKING ON; GET k; SET k 1 XX");
    assertThat(told(client)).isEmpty();
    assertThat(ask(client, "SET k 1")).isEqualTo(OK);
    assertThat(told(client)).isEqualTo(invalidations("k"));
    assertThat(ask(client, "MULTI; GET k; INCR k; EXEC")).endsWith("$1\r\n1\r\n:2\r\n");
    assertThat(told(client)).isEqualTo(invalidations("k"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"FLUSHDB", "EVAL \"return redis.call('flushdb')\" 0"})
  void aFlushInvalidates(String flush) throws IOException {
    ask(writer, "SELECT 3; HSET k f 1");
    ask(client, "SELECT 3; CLIENT TRACKING ON; HGET k f");
    assertThat(ask(writer, flush)).isEqualTo(OK);
    assertThat(client.reply()).isEqualTo(invalidations("k"));
  }

  @Test
  void invalidationsAreRedirectedUntilTheReceiverCloses() throws IOException {
    RespClient receiver = connect("2 AUTH default p");
    String id = ask(receiver, "CLIENT ID");
    ask(receiver, "SUBSCRIBE __redis__:invalidate");
    String on = "CLIENT TRACKING ON REDIRECT " + id.substring(1).strip();
    assertThat(ask(connect("3 AUTH anna p"), on)).startsWith("-ERR REDIRECT");
    assertThat(ask(client, on + "; GET k; CLIENT GETREDIR")).endsWith(id);
    ask(writer, "SET k 1");
    assertThat(receiver.reply())
        .isEqualTo("*3\r\n$7\r\nmessage\r\n$20\r\n__redis__:invalidate\r\n*1\r\n$1\r\nk\r\n");
    receiver.close();
    assertThat(client.reply()).isEqualTo(">2\r\n$21\r\ntracking-redir-broken\r\n" + id);
    assertThat(ask(client, "CLIENT TRACKINGINFO; CLIENT INFO"))
        .contains("broken_redirect", "flags=tR ");
  }

  @Test
  void aUserIsToldOnlyOfItsDatabasesAndOnlyWhileItMayRead() throws IOException {
    RespClient anna = connect("3 AUTH anna p");
    ask(anna, "CLIENT TRACKING ON BCAST");
    ask(writer, "SET secret 1; SELECT 2; SET own 1");
    assertThat(told(anna)).isEqualTo(invalidations("own"));
    server.http.user("anna", "p", Role.WRITE);
    ask(writer, "SET later 1");
    assertThat(anna.rest()).isEmpty();
    assertThat(ask(connect("3 AUTH anna p"), "CLIENT TRACKING ON")).startsWith("-NOPERM");
  }

  @Test
  void trackingGoesOnInTheUsersNewDatabases() throws IOException {
    RespClient anna = connect("3 AUTH anna p");
    ask(anna, "CLIENT TRACKING ON BCAST");
    server.http.confine("anna", DatabaseSet.of(3));
    server.reviewUsers();
    assertThat(anna.reply()).isEqualTo(">2\r\n$10\r\ninvalidate\r\n_\r\n");
    ask(writer, "SELECT 2; SET secret 1; SELECT 3; SET own 1");
    assertThat(anna.reply()).isEqualTo(invalidations("own"));
  }

  @Test
  void aRefusalChangesNothing() throws IOException {
    ask(client, "CLIENT TRACKING ON BCAST NOLOOP PREFIX ab");
    for (String options :
        List.of(
            "",
            "OPTIN",
            "BCAST OPTOUT",
            "PREFIX x",
            "BCAST",
            "BCAST PREFIX",
            "BCAST PREFIX abc",
            "FAST",
            "BCAST PREFIX x REDIRECT 99999999999",
            "BCAST PREFIX x REDIRECT 0",
            "BCAST PREFIX " + "x".repeat(1025))) {
      assertThat(ask(client, "CLIENT TRACKING ON " + options)).as(options).startsWith("-ERR ");
    }
    assertThat(ask(client, "CLIENT CACHING YES")).startsWith("-ERR ");
    assertThat(ask(client, "MULTI; CLIENT TRACKING ON; EXEC")).contains("-EXECABORT ");
    assertThat(
            ask(client, "MULTI; CLIENT TRACKINGINFO; EXEC").replaceAll("\\$\\d+\r\n", "").lines())
        .endsWith(
            "%3", "flags", "~3", "on", "bcast", "noloop", "redirect", ":0", "prefixes", "*1", "ab");
    assertThat(ask(client, "CLIENT TRACKING OFF; CLIENT TRACKING ON OPTIN BCAST; CLIENT GETREDIR"))
        .contains("-ERR ")
        .endsWith(":-1\r\n");
  }

  @Test
  void aClosedConnectionLeavesNothingBehind() throws IOException {
    ask(client, "CLIENT TRACKING ON; MGET a b");
    assertThat(gauge("keys")).isEqualTo(2);
    client.close();
    Await.until(Duration.ofMinutes(1), () -> "memory in use", () -> gauge("bytes") == 0);
    assertThat(gauge("clients")).isOne();
  }

  private double gauge(String name) {
    var found =
        (GaugeSnapshot) server.registry.scrape(("raftwood_redis_tracking_" + name)::equals).get(0);
    return found.getDataPoints().get(0).getValue();
  }

  private RespClient connect(String hello) throws IOException {
    RespClient opened = server.connect();
    clients.add(opened);
    ask(opened, "HELLO " + hello);
    return opened;
  }

  /** The replies to a pipeline whose requests are separated by semicolons. */
  private static String ask(RespClient to, String requests) throws IOException {
    to.send(requests.replace(";", "\r\n") + "\r\n");
    StringBuilder replies = new StringBuilder();
    for (int left = requests.split(";", -1).length; left > 0; left--) {
      replies.append(to.reply());
    }
    return replies.toString();
  }

  private static String told(RespClient to) throws IOException {
    StringBuilder pushes = new StringBuilder();
    for (String next = to.ask("PING"); !next.equals("+PONG\r\n"); next = to.reply()) {
      pushes.append(next);
    }
    return pushes.toString();
  }

  private static String invalidations(String keys) {
    return Stream.of(keys.split(" ", -1))
        .filter(key -> !key.isEmpty())
        .map(key -> ">2\r\n$10\r\ninvalidate\r\n" + RespClient.request(key))
        .collect(Collectors.joining());
  }
}
