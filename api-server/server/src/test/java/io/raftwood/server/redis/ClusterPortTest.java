package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Role;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.http.TestServer;
import io.raftwood.server.redis.sentinel.Hello;
import io.raftwood.server.redis.sentinel.Hello.Choice;
import io.raftwood.server.redis.sentinel.Hello.Ports;
import io.raftwood.server.redis.sentinel.Hello.State;
import io.raftwood.server.redis.sentinel.MasterElection;
import io.raftwood.server.redis.sentinel.Topology;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The cluster port of {@code n1}, in a cluster with users whose other nodes are played here. */
class ClusterPortTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final String N1 = Topology.id("n1");
  private static final String N2 = Topology.id("n2");
  private static final String N3 = Topology.id("n3");

  private TestRedis server;
  private RespClient client;

  @BeforeEach
  void start() throws IOException {
    AccessSettings access = new AccessSettings(true, 1_000, Optional.empty());
    server =
        new TestRedis(TestServer.settings().with(access), Optional.of(TestServer.https(false)));
    server.http.user("anna", "p", Role.READ, Role.WRITE, Role.ADMIN);
    server.http.user("reader", "p", Role.READ);
    server.zones.putAll(Map.of("n1", "a", "n2", "b"));
    tick(hello(1, Choice.NONE));
    hear(hello(2, new Choice(1, "n2")));
    hear(hello(3, Choice.NONE));
    client = new RespClient(server.port(RedisEndpoint.Kind.CLUSTER));
    client.ask("AUTH", "anna", "p");
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    server.close();
  }

  private static Hello hello(int node, Choice choice) {
    Ports plain = new Ports(10 + node, 0, 50 + node);
    return new Hello(
        "n" + node, State.READY, "h" + node, plain, new Ports(0, 0, 60 + node), choice);
  }

  private void tick(Hello own) {
    server.election.tick(
        own, new MasterElection.Cluster(Set.copyOf(NODES), NODES, false, node -> 0, node -> 0));
  }

  private void hear(Hello hello) {
    server.election.serve(Hello.LAYOUT.encode(hello)).join();
  }

  private String ask(String command) throws IOException {
    return words(client, command);
  }

  /** The values of a reply, without their framing. */
  private static String words(RespClient at, String command) throws IOException {
    String reply = at.ask(command.split(" "));
    return String.join(" ", reply.lines().filter(line -> !line.matches("[*%$]\\d+|")).toList());
  }

  @Test
  void theMasterHasAllSlots() throws IOException {
    assertThat(ask("CLUSTER SLOTS"))
        .isEqualTo(":0 :16383 h2 :52 %s h1 :51 %s h3 :53 %s", N2, N1, N3);
    String replicas =
        "%s h1:51@0 myself,slave %s 0 0 1 connected %s h3:53@0 slave %s 0 0 1 connected"
            .formatted(N1, N2, N3, N2);
    assertThat(ask("CLUSTER NODES"))
        .isEqualTo("%s h2:52@0 master - 0 0 1 connected 0-16383 %s", N2, replicas);
    assertThat(ask("CLUSTER REPLICAS " + N2)).isEqualTo(replicas);
    assertThat(ask("CLUSTER SLAVES " + N1)).isEqualTo("-ERR The specified node is not a master");
    assertThat(ask("CLUSTER REPLICAS x")).isEqualTo("-ERR Unknown node x");
    assertThat(ask("CLUSTER SHARDS"))
        .startsWith("slots :0 :16383 nodes id " + N2 + " port :52 ip h2 endpoint h2 role master")
        .contains("availability-zone b id " + N1, "availability-zone a id " + N3)
        .endsWith("role replica replication-offset :0 health online");
    assertThat(ask("CLUSTER INFO"))
        .contains("state:ok", "slots_ok:16384", "known_nodes:3", "cluster_size:1");
    assertThat(ask("CLUSTER MYID")).isEqualTo(N1);
    assertThat(ask("CLUSTER MYSHARDID")).matches("[0-9a-f]{40}");
  }

  @Test
  void aNodeSaysItsModeItsRoleAndItsZone() throws IOException {
    assertThat(ask("HELLO")).endsWith("mode cluster role replica modules availability_zone a");
    assertThat(ask("INFO server replication cluster"))
        .contains("redis_mode:cluster", "availability_zone:a", "cluster_enabled:1")
        .contains("role:slave master_host:h2 master_port:52");
    assertThat(ask("ROLE")).isEqualTo("slave h2 :52 connected :0");
    assertThat(ask("CONFIG GET cluster-* avail*"))
        .isEqualTo("availability-zone a cluster-enabled yes");

    hear(hello(2, new Choice(2, "n1")));
    assertThat(ask("ROLE")).isEqualTo("master :0 h2 52 0 h3 53 0");
    assertThat(ask("INFO replication"))
        .contains("role:master connected_slaves:2 slave0:ip=h2,port=52,state=online");
  }

  /** Clients add up the replies of all nodes. */
  @Test
  void onlyTheMasterCountsSubscribers() throws IOException {
    try (TestRedis real = new TestRedis(TestServer.settings(), new InMemoryRedis());
        RespClient subscriber = real.connect();
        RespClient plain = real.connect();
        RespClient at = new RespClient(real.port(RedisEndpoint.Kind.CLUSTER))) {
      real.election.tick(
          hello(1, Choice.NONE),
          new MasterElection.Cluster(Set.copyOf(NODES), NODES, false, node -> 0, node -> 0));
      real.election.serve(Hello.LAYOUT.encode(hello(2, new Choice(1, "n2")))).join();
      subscriber.ask("SUBSCRIBE", "c");
      subscriber.ask("PSUBSCRIBE", "p*");
      subscriber.ask("SSUBSCRIBE", "s");
      String all = "c :1 d :0|s :1|:1|c|s";
      assertThat(subscriptions(at)).isEqualTo("c :0 d :0|s :0|:0||");
      assertThat(subscriptions(plain)).isEqualTo(all);
      assertThat(words(at, "PUBSUB CHANNELS a b")).startsWith("-ERR unknown subcommand or wrong");
      assertThat(words(at, "PUBSUB NUMPAT a")).startsWith("-ERR wrong number");
      words(at, "MULTI");
      words(at, "PUBSUB numsub c");
      words(at, "PUBLISH c m");
      assertThat(words(at, "EXEC")).isEqualTo("c :0 :1");

      real.election.serve(Hello.LAYOUT.encode(hello(2, new Choice(2, "n1")))).join();
      assertThat(subscriptions(at)).isEqualTo(all);
    }
  }

  private static String subscriptions(RespClient at) throws IOException {
    List<String> replies = new ArrayList<>();
    for (String call : "NUMSUB c d,SHARDNUMSUB s,NUMPAT,CHANNELS,SHARDCHANNELS *".split(",", -1)) {
      replies.add(words(at, "PUBSUB " + call));
    }
    return String.join("|", replies);
  }

  @Test
  void aReplicaCountsNoSubscribersForAUserWhoMayNotRead() throws IOException {
    server.http.user("writer", "p", Role.WRITE);
    client.ask("AUTH", "writer", "p");
    assertThat(ask("PUBSUB NUMPAT")).startsWith("-NOPERM");
  }

  @Test
  void waitConfirmsBothReplicas() throws IOException {
    server.hears("n1", "n2", "n3");
    assertThat(ask("WAIT 2 0")).isEqualTo(":2");
    assertThat(ask("WAITAOF 1 2 0")).isEqualTo(":1 :2");
    assertThat(ask("WAIT 2 -1")).isEqualTo("-ERR timeout is negative");
    ask("MULTI");
    ask("WAIT 2 0");
    ask("WAITAOF 1 2 0");
    assertThat(ask("EXEC")).isEqualTo(":1 :1 :1");
    server.hears("n1", "n2");
    assertThat(ask("WAIT 2 0")).isEqualTo(":1");
  }

  @Test
  void theRedisPortShowsNothingOfIt() throws IOException {
    try (RespClient plain = server.connect()) {
      assertThat(words(plain, "HELLO 2 AUTH anna p")).endsWith("standalone role master modules");
      assertThat(words(plain, "CLUSTER INFO")).startsWith("-ERR unknown command 'CLUSTER'");
      assertThat(words(plain, "ASKING")).startsWith("-ERR unknown command");
      assertThat(words(plain, "INFO server replication cluster"))
          .contains("redis_mode:standalone", "role:master", "cluster_enabled:0")
          .doesNotContain("availability");
      assertThat(words(plain, "CONFIG GET cluster-* avail*")).isEmpty();
      assertThat(words(plain, "COMMAND INFO xgroup publish")).doesNotContain("|", "pubsub");
    }
  }

  @Test
  void clientsLearnWhereTheKeysOfACommandAre() throws IOException {
    assertThat(ask("COMMAND INFO xgroup publish"))
        .contains("xgroup|create :-5 +write :2 :2 :1", "publish :3 +pubsub");
    assertThat(ask("COMMAND GETKEYS XINFO STREAM s")).isEqualTo("s");
    assertThat(ask("CLUSTER KEYSLOT foo")).isEqualTo(":12182");
    assertThat(ask("ASKING")).isEqualTo("+OK");
  }

  @Test
  void itNeedsAUserAndChangesNothing() throws IOException {
    assertThat(ask("CLUSTER FAILOVER")).startsWith("-ERR unknown subcommand");
    assertThat(ask("CLUSTER SLOTS x")).startsWith("-ERR wrong number");
    assertThat(ask("CLUSTER KEYSLOT " + "k".repeat(65_537))).startsWith("-ERR");
    try (RespClient other = new RespClient(server.port(RedisEndpoint.Kind.CLUSTER))) {
      for (String command : List.of("CLUSTER SLOTS", "CLUSTER MYID", "ROLE", "HELLO", "GET k")) {
        assertThat(words(other, command)).startsWith("-NOAUTH");
      }
      other.ask("AUTH", "reader", "p");
      assertThat(words(other, "CLUSTER SLOTS")).contains("h2");
      assertThat(words(other, "SET k v")).startsWith("-NOPERM");
    }
  }

  @Test
  void overTlsItNamesTheTlsPorts() throws IOException {
    try (RespClient encrypted = server.connectEncrypted(RedisEndpoint.Kind.CLUSTER_TLS)) {
      encrypted.ask("AUTH", "anna", "p");
      assertThat(words(encrypted, "CLUSTER SLOTS")).contains("h2 :62", "h1 :61", "h3 :63");
      assertThat(words(encrypted, "CLUSTER SHARDS")).contains("tls-port :62");
    }
  }

  @Test
  void aSilentNodeIsShownAsFailed() throws IOException {
    server.nanos.addAndGet(4_000_000_000L);
    hear(hello(3, Choice.NONE));
    assertThat(ask("CLUSTER INFO")).contains("state:fail", "slots_fail:16384");

    hear(hello(3, new Choice(2, "n3")));
    assertThat(ask("CLUSTER SLOTS")).isEqualTo(":0 :16383 h3 :53 %s h1 :51 %s", N3, N1);
    assertThat(ask("CLUSTER NODES")).contains("h2:52@0 slave,fail " + N3 + " 0 0 2 disconnected");
    assertThat(ask("CLUSTER SHARDS")).contains("health fail");
  }

  @Test
  void aNodeWithoutAMajoritySendsClientsToTheOthers() throws IOException {
    server.nanos.addAndGet(4_000_000_000L);
    assertThat(ask("CLUSTER SLOTS")).startsWith("-CLUSTERDOWN");
    assertThat(ask("CLUSTER INFO")).contains("state:fail");
    server.isCutOff();
    assertThat(client.send("HELLO\r\nPING\r\n").rest()).startsWith("-CLUSTERDOWN").hasLineCount(1);
    try (RespClient plain = server.connect()) {
      assertThat(words(plain, "HELLO 2 AUTH anna p")).contains("standalone");
    }
  }

  @Test
  void nodesBehindOneAddressAreOneMaster() throws IOException {
    for (String node : NODES) {
      hear(new Hello(node, State.READY, "lb", new Ports(0, 0, 7000), Ports.NONE, Choice.NONE));
    }
    assertThat(ask("CLUSTER NODES"))
        .isEqualTo(N2 + " lb:7000@0 myself,master - 0 0 1 connected 0-16383");
  }

  @Test
  void aHelloIsSentWithClusterPortsAndReadWithoutThemToo() {
    Hello old = new Hello("n", State.READY, "h", new Ports(1, 2), new Ports(3, 4), Choice.NONE);
    assertThat(Hello.LAYOUT.encode(old).toHex())
        .isEqualTo("02016e000168" + "000100020000" + "000300040000" + "0000");
    assertThat(Hello.LAYOUT.decode(Bytes.fromHex("01016e00016800010002000300040000")))
        .isEqualTo(old);
  }
}
