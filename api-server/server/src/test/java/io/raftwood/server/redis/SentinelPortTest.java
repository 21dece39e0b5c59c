package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.cluster.user.Role;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.http.TestServer;
import io.raftwood.server.redis.sentinel.Hello;
import io.raftwood.server.redis.sentinel.Hello.Choice;
import io.raftwood.server.redis.sentinel.Hello.Ports;
import io.raftwood.server.redis.sentinel.Hello.State;
import io.raftwood.server.redis.sentinel.MasterElection;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The Sentinel port of {@code n1}, in a cluster with users whose other nodes are played here. */
class SentinelPortTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  private TestRedis server;
  private RespClient client;

  @BeforeEach
  void start() throws IOException {
    AccessSettings access = new AccessSettings(true, 1_000, Optional.empty());
    server =
        new TestRedis(TestServer.settings().with(access), Optional.of(TestServer.https(false)));
    server.http.user("anna", "p", Role.READ, Role.WRITE, Role.ADMIN);
    server.election.tick(
        hello(1, Choice.NONE),
        new MasterElection.Cluster(Set.copyOf(NODES), NODES, false, node -> 0, node -> 0));
    hear(2, new Choice(1, "n2"));
    hear(3, Choice.NONE);
    client = connect();
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    server.close();
  }

  private RespClient connect() throws IOException {
    return new RespClient(server.port(RedisEndpoint.Kind.SENTINEL));
  }

  private static Hello hello(int node, Choice choice) {
    return new Hello(
        "n" + node,
        State.READY,
        "h" + node,
        new Ports(10 + node, 20 + node),
        new Ports(30 + node, 40 + node),
        choice);
  }

  private void hear(int node, Choice choice) {
    server.election.serve(Hello.LAYOUT.encode(hello(node, choice))).join();
  }

  /** The strings of a reply, without their framing. */
  private String words(String... command) throws IOException {
    return String.join(
        " ", client.ask(command).lines().filter(line -> !line.matches("[*%$]\\d+")).toList());
  }

  @Test
  void itDescribesTheMasterTheReplicasAndTheOtherSentinels() throws IOException {
    assertThat(words("SENTINEL", "get-master-addr-by-name", "mymaster")).isEqualTo("h2 12");
    assertThat(words("SENTINEL", "masters"))
        .isEqualTo(words("SENTINEL", "master", "mymaster"))
        .matches(
            "name mymaster ip h2 port 12 runid [0-9a-f]{40} flags master role-reported master config-epoch 1"
                + " num-slaves 2 num-other-sentinels 2 quorum 2");
    assertThat(words("SENTINEL", "replicas", "mymaster"))
        .isEqualTo(words("SENTINEL", "slaves", "mymaster"))
        .contains(
            "ip h1 port 11",
            "ip h3 port 13",
            "flags slave",
            "master-link-status ok master-host h2 master-port 12");
    assertThat(words("SENTINEL", "sentinels", "mymaster"))
        .contains("ip h2 port 22", "ip h3 port 23", "flags sentinel")
        .doesNotContain("h1");
    assertThat(client.ask("SENTINEL", "ckquorum", "mymaster")).startsWith("+OK 3 usable");
    assertThat(client.ask("INFO"))
        .contains(
            "redis_mode:sentinel",
            "status=ok,address=h2:12,slaves=2,sentinels=3",
            words("SENTINEL", "myid"));
    assertThat(words("ROLE")).isEqualTo("sentinel mymaster");
    assertThat(client.ask("SENTINEL", "get-master-addr-by-name", "other")).isEqualTo("*-1\r\n");
    assertThat(client.ask("SENTINEL", "master", "other")).startsWith("-ERR No such master");
  }

  @Test
  void overTlsItNamesTheTlsPorts() throws IOException {
    try (RespClient encrypted = server.connectEncrypted(RedisEndpoint.Kind.SENTINEL_TLS)) {
      assertThat(encrypted.ask("SENTINEL", "get-master-addr-by-name", "mymaster"))
          .isEqualTo(RespClient.request("h2", "32"));
    }
  }

  @Test
  void itNeedsNoUserButChecksOneThatIsGiven() throws IOException {
    assertThat(client.ask("PING")).isEqualTo("+PONG\r\n");
    assertThat(client.ask("CLIENT", "SETNAME", "app")).isEqualTo("+OK\r\n");
    assertThat(words("HELLO", "3")).contains("mode sentinel modules");
    assertThat(client.ask("SENTINEL", "master", "mymaster")).startsWith("%");
    assertThat(client.ask("AUTH", "anna", "wrong")).startsWith("-WRONGPASS");
  }

  @Test
  void notEvenAnAdminReachesDataOrOtherClients() throws IOException {
    assertThat(client.ask("AUTH", "anna", "p")).isEqualTo("+OK\r\n");
    for (String command :
        List.of(
            "GET k",
            "SET k v",
            "PUBLISH +switch-master x",
            "MULTI",
            "SELECT 1",
            "CLIENT LIST",
            "EVAL x 0",
            "SSUBSCRIBE s")) {
      assertThat(client.send(command + "\r\n").reply()).as(command).startsWith("-ERR unknown ");
    }
  }

  @Test
  void subscribersLearnOfANewMaster() throws IOException {
    assertThat(client.ask("SUBSCRIBE", "+switch-master")).endsWith(":1\r\n");
    assertThat(client.ask("PSUBSCRIBE", "+sl*")).endsWith(":2\r\n");
    hear(3, new Choice(2, "n3"));
    assertThat(client.reply())
        .isEqualTo(RespClient.request("message", "+switch-master", "mymaster h2 12 h3 13"));
    assertThat(client.reply())
        .isEqualTo(
            RespClient.request("pmessage", "+sl*", "+slave", "slave h2:12 h2 12 @ mymaster h3 13"));
    assertThat(client.ask("UNSUBSCRIBE")).endsWith(":1\r\n");
  }

  @Test
  void subscriptionsAreBounded() throws IOException {
    assertThat(client.ask("SUBSCRIBE", "x".repeat(65)))
        .startsWith("-ERR a client of Sentinel has at most");
    for (int i = 1; i <= 32; i++) {
      assertThat(client.ask("SUBSCRIBE", "c" + i)).endsWith(":" + i + "\r\n");
    }
    assertThat(client.ask("SUBSCRIBE", "c1")).endsWith(":32\r\n");
    assertThat(client.ask("PSUBSCRIBE", "*")).startsWith("-ERR a client of Sentinel has at most");
  }

  @Test
  void withoutAMajorityItClosesItsConnections() throws IOException {
    client.ask("SUBSCRIBE", "+switch-master");
    server.nanos.addAndGet(Duration.ofSeconds(4).toNanos());
    assertThat(client.rest()).isEmpty();
    for (String command : List.of("SENTINEL masters", "HELLO 3", "SUBSCRIBE +sdown")) {
      try (RespClient next = connect()) {
        assertThat(next.send(command + "\r\n").rest()).isEmpty();
      }
    }
    try (RespClient operator = connect()) {
      assertThat(operator.send("PING\r\n").rest()).startsWith("-CLUSTERDOWN ");
    }
  }
}
