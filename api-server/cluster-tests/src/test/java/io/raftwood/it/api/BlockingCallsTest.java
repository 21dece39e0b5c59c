package io.raftwood.it.api;

import static io.raftwood.bench.client.RespClient.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.Splits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Blocking calls through all nodes of a cluster with two groups. */
@Tag("cluster")
@Tag("long")
class BlockingCallsTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  /** The keys {@code a} to {@code z} are all in this one. */
  private static final String GROUP = "data-0";

  private static final int JOBS = 30;

  private static final List<Integer> PORTS = new ArrayList<>();
  private static Cluster cluster;

  private final List<RespClient> opened = new ArrayList<>();

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    ClusterSpec spec = ClusterSpec.calm().withDataGroups(2);
    PORTS.addAll(FreePorts.take(spec.nodes()));
    for (int i = 0; i < spec.nodes(); i++) {
      spec = spec.withEnvironment(i, Map.of("RAFTWOOD_REDIS_PORT", PORTS.get(i).toString()));
    }
    cluster = EmbeddedCluster.start(spec, directory);
    new Splits(cluster).spread(2, 3, 4, 5, 6, 7, 8);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void disconnect() throws IOException {
    for (RespClient client : opened) {
      client.close();
    }
  }

  private RespClient connect(int node) throws IOException {
    opened.add(new RespClient(PORTS.get(node)));
    return opened.getLast();
  }

  /** A new connection in {@code database} that is blocked in {@code command}. */
  private RespClient block(int node, int database, String command) throws IOException {
    RespClient client = connect(node);
    client.ask("SELECT", "" + database);
    String id = client.ask("CLIENT", "ID").substring(1).strip();
    client.send(request(command.split(" ")));
    RespClient observer = connect(node);
    Await.until(
        command + " is blocked",
        LIMIT,
        () ->
            observer
                .ask("CLIENT", "LIST")
                .lines()
                .anyMatch(line -> line.startsWith("id=" + id + " ") && line.contains(" flags=b ")));
    return client;
  }

  @Test
  void waitsKeepTheirOrderAcrossNodesAndOutliveTheLeader() throws Exception {
    int leader = cluster.awaitLeader(GROUP);
    int one = (leader + 1) % 3;
    int other = (leader + 2) % 3;
    RespClient first = block(one, 0, "BRPOP p q 0");
    RespClient second = block(leader, 0, "BLPOP q 0");
    RespClient third = block(other, 0, "BLMOVE q r LEFT LEFT 0");
    RespClient lost = block(leader, 0, "BLPOP s 0");
    RespClient survivor = block(other, 0, "BLPOP s 0");
    RespClient producer = connect(one);

    producer.ask("RPUSH", "q", "1", "2", "3");
    assertThat(first.reply()).isEqualTo(request("q", "3"));
    assertThat(second.reply()).isEqualTo(request("q", "1"));
    assertThat(third.reply()).isEqualTo("$1\r\n2\r\n");

    cluster.stop(leader);
    assertThat(lost.rest()).isEmpty();
    cluster.awaitLeader(GROUP, leader);
    producer.ask("RPUSH", "s", "4");
    assertThat(survivor.reply()).isEqualTo(request("s", "4"));

    cluster.start(leader);
    // Leadership must not move back during a later test, which counts the leader's entries.
    cluster.awaitSettled();
    cluster.awaitEqualReplicas();
    assertThat(producer.ask("EXISTS", "q", "s")).isEqualTo(":0\r\n");
  }

  @Test
  void everyWayInWhichAKeyAppearsWakes() throws IOException {
    RespClient producer = connect(0);
    for (String way :
        List.of(
            "RPUSH f 1;RENAME f k",
            "RPUSH f 1;COPY f k;DEL f",
            "SELECT 3;RPUSH k 1;MOVE k 2",
            "SADD f 1;SORT f STORE k;DEL f",
            "EVAL return(redis.call('lpush',KEYS[1],1)) 1 k")) {
      RespClient consumer = block(1, 2, "BLPOP k 0");
      for (String command : ("SELECT 2;" + way).split(";", 0)) {
        producer.ask(command.split(" "));
      }
      assertThat(consumer.reply()).as(way).isEqualTo(request("k", "1"));
    }
    RespClient consumer = block(2, 2, "BZPOPMIN z 0");
    producer.ask("ZADD", "f", "5", "m");
    producer.ask("ZUNIONSTORE", "z", "1", "f");
    assertThat(consumer.reply()).isEqualTo(request("z", "m", "5"));
  }

  @Test
  void callsOnEmptyKeysAddNoLogEntryAndAllReadersOfAStreamAreWoken() throws IOException {
    RespClient producer = connect(0);
    producer.ask("XGROUP", "CREATE", "x", "g", "$", "MKSTREAM");
    List<RespClient> readers =
        List.of(
            block(0, 0, "XREAD BLOCK 0 STREAMS x $"),
            block(1, 0, "XREAD BLOCK 0 STREAMS w x 0 0"),
            block(2, 0, "XREADGROUP GROUP g c BLOCK 0 STREAMS x >"));
    RespClient second = block(1, 0, "XREADGROUP GROUP g d BLOCK 0 STREAMS x >");
    long before = lastIndex();

    for (int i = 0; i < 30; i++) {
      assertThat(producer.ask("BRPOP", "m", "n", "0.001")).isEqualTo("*-1\r\n");
      assertThat(producer.ask("XREADGROUP GROUP g e BLOCK 1 STREAMS x >".split(" ")))
          .isEqualTo("*-1\r\n");
    }
    // The receipts of other tests, or a move of the leader, may add a few.
    assertThat(lastIndex() - before).isLessThan(15);

    producer.ask("XADD", "x", "7-1", "f", "v");
    for (RespClient reader : readers) {
      assertThat(reader.reply()).contains("7-1");
    }
    producer.ask("XGROUP", "DESTROY", "x", "g");
    assertThat(second.reply()).startsWith("-NOGROUP ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "4 | BRPOP j 0                                       | LPUSH j #",
        "5 | BLMOVE j k RIGHT LEFT 0                         | MULTI;SADD l j;LPUSH j #;EXEC",
        "6 | BLPOP j 0                                       | SADD l j;RPUSH j #",
        "7 | BZPOPMIN j 0                                    | ZADD j 1 #",
        "8 | XREADGROUP GROUP g c COUNT 9 BLOCK 0 STREAMS s > | XADD s * f #",
      })
  void aPushAndThePopThatItWakesShareALogEntry(int database, String pop, String push)
      throws IOException {
    int leader = cluster.awaitLeader(GROUP);
    RespClient producer = connect(leader);
    producer.ask("SELECT", "" + database);
    producer.ask("XGROUP", "CREATE", "s", "g", "$", "MKSTREAM");
    List<RespClient> workers = new ArrayList<>();
    while (workers.size() < JOBS) {
      workers.add(block(leader, database, pop));
    }
    long before = lastIndex();

    for (int job = 0; job < JOBS; job++) {
      pipeline(producer, push.replace("#", "job" + job));
      assertThat(workers.get(job).reply()).contains("job" + job + "\r\n");
    }

    // Receipts may add a few, and so does a kind of command whose cost is not known yet.
    assertThat(lastIndex() - before).isLessThan(JOBS * 3 / 2);
  }

  @Test
  void pipelinedTransactionsShareALogEntryWithinAGroup() throws IOException {
    RespClient client = connect((cluster.awaitLeader(GROUP) + 1) % 3);
    long before = lastIndex();

    List<String> replies = pipeline(client, "MULTI;INCR c;EXEC;".repeat(JOBS));

    assertThat(replies).endsWith("+OK\r\n", "+QUEUED\r\n", "*1\r\n:" + JOBS + "\r\n");
    assertThat(lastIndex() - before).isLessThan(JOBS / 2);
    before = lastIndex();
    replies = pipeline(client, "MULTI;INCR c;EXEC;MULTI;INCR zz;EXEC;".repeat(JOBS));
    assertThat(replies).endsWith("*1\r\n:" + JOBS + "\r\n");
    assertThat(lastIndex() - before).as("groups keep the order").isGreaterThanOrEqualTo(JOBS);
  }

  private static List<String> pipeline(RespClient client, String calls) throws IOException {
    String[] each = calls.split(";", 0);
    client.send(String.join("\r\n", each) + "\r\n");
    List<String> replies = new ArrayList<>();
    while (replies.size() < each.length) {
      replies.add(client.reply());
    }
    return replies;
  }

  private static long lastIndex() throws IOException {
    int leader = cluster.awaitLeader(GROUP);
    String name = cluster.node(leader).name();
    return cluster.status(leader).replica(GROUP, name).orElseThrow().indexes().last();
  }

  @Test
  void theKeysOfOneCallHaveToBeInOneGroup() throws IOException {
    assertThat(connect(0).ask("BLPOP", "a", "zz", "0")).startsWith("-CROSSSLOT ");
  }
}
