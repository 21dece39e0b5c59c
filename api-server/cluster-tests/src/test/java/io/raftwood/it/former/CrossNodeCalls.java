package io.raftwood.it.former;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.workload.RedisLoad;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the previous release offers Redis clients, begun at one node and finished at the next, which
 * may run another build. Each attempt has keys of its own, so that it can be repeated.
 */
final class CrossNodeCalls {
  private static final int DATABASE = 7;
  private static final int FLUSHED_DATABASE = 8;
  private static final int LIMITED_DATABASE = 9;
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final String FAR = "7258118400000";

  private final Cluster cluster;
  private final List<Integer> ports;
  private final List<Integer> sentinelPorts;
  private final List<String> finished = new ArrayList<>();
  private int attempts;

  CrossNodeCalls(Cluster cluster, List<Integer> ports, List<Integer> sentinelPorts) {
    this.cluster = cluster;
    this.ports = ports;
    this.sentinelPorts = sentinelPorts;
    CommandsHere commands = new CommandsHere(cluster);
    commands.run("admin databases pin " + DATABASE).ok();
    commands.run("admin databases limit " + LIMITED_DATABASE + " 64KiB --policy allkeys-lru").ok();
    commands.run("backup expect 26h").ok();
  }

  /** Clients that wait for a job, each on a list of its own. */
  final class Waiters implements AutoCloseable {
    private final Map<String, RespClient> clients = new HashMap<>();

    void wakeThrough(int node) throws IOException {
      for (Map.Entry<String, RespClient> waiter : clients.entrySet()) {
        String list = waiter.getKey();
        Await.until("a job on " + list, LIMIT, () -> push(ports.get(node), list));
        assertThat(lines("BLPOP", waiter.getValue().reply())).containsExactly(list, "job");
      }
    }

    private boolean push(int port, String list) throws IOException {
      try (RespClient client = new RespClient(port)) {
        ask(client, "SELECT " + DATABASE);
        return !ask(client, "RPUSH " + list + " job").isEmpty();
      }
    }

    @Override
    public void close() throws IOException {
      for (RespClient client : clients.values()) {
        client.close();
      }
    }
  }

  /** Blocks a client at each node that stays while {@code node} restarts. */
  Waiters blockAtAllBut(int node) throws IOException {
    Waiters waiters = new Waiters();
    for (int other = 0; other < ports.size(); other++) {
      if (other != node) {
        String list = "waiting-" + ++attempts;
        RespClient client = new RespClient(ports.get(other));
        waiters.clients.put(list, client);
        ask(client, "SELECT " + DATABASE);
        client.send(RespClient.request("BLPOP", list, "0"));
      }
    }
    return waiters;
  }

  /** Makes the calls from each node, and checks what the earlier ones have stored. */
  void run() {
    for (int node = 0; node < ports.size(); node++) {
      int from = ports.get(node);
      int to = ports.get((node + 1) % ports.size());
      Await.until("calls at the ports " + from + " and " + to, LIMIT, () -> attempt(from, to));
    }
    askEachNode();
    Await.until("one master at all Sentinel ports", LIMIT, this::sentinelsAgree);
  }

  /** Deletes all keys. */
  void flush() throws IOException {
    try (RespClient client = new RespClient(ports.get(0))) {
      for (int database : List.of(DATABASE, FLUSHED_DATABASE, LIMITED_DATABASE)) {
        ask(client, "SELECT " + database);
        ask(client, "FLUSHDB");
      }
    }
  }

  /** {@code admin top} and {@code kv stat} fail unless the node has understood all others. */
  private void askEachNode() {
    for (int node = 0; node < cluster.size(); node++) {
      String endpoint = "127.0.0.1:" + cluster.node(node).httpPort();
      CommandsHere commands = new CommandsHere(Map.of("RAFTWOOD_ENDPOINTS", endpoint));
      for (String command : List.of("admin top --seconds 1", "backup status", "kv stat")) {
        Await.until(
            command + " at " + endpoint, LIMIT, () -> commands.run(command).exitCode() == 0);
      }
    }
  }

  private boolean attempt(int from, int to) throws IOException {
    String key = "attempt-" + ++attempts + ":";
    try (RespClient first = new RespClient(from);
        RespClient second = new RespClient(to)) {
      ask(first, "SELECT " + DATABASE);
      ask(second, "SELECT " + DATABASE);
      store(first, second, key);
      storeDocuments(first, second, key);
      wake(first, second, key);
      finished.add(key);
      for (String earlier : finished) {
        assertThat(ask(second, "HKEYS " + earlier + "copy")).containsExactly("z", "a", "m");
        assertThat(ask(second, "HPEXPIRETIME " + earlier + "copy FIELDS 2 a m"))
            .containsExactly(":" + FAR, ":-1");
      }
    }
    try (RespClient first = new RespClient(from);
        RespClient second = new RespClient(to)) {
      listAndFlush(first, second, key);
      evict(first, second, key);
    }
    return true;
  }

  private static void listAndFlush(RespClient first, RespClient second, String key)
      throws IOException {
    ask(first, "SELECT " + FLUSHED_DATABASE);
    ask(second, "SELECT " + FLUSHED_DATABASE);
    ask(first, "SET " + key + " v");
    ask(second, "FLUSHDB");
    assertThat(ask(first, "DBSIZE")).containsExactly(":0");
    ask(first, "SET " + key + " v");
    assertThat(ask(second, "RANDOMKEY")).singleElement().asString().startsWith("attempt-");
  }

  /** The limit has room for one of these values. */
  private static void evict(RespClient first, RespClient second, String key) throws IOException {
    ask(first, "SELECT " + LIMITED_DATABASE);
    ask(second, "SELECT " + LIMITED_DATABASE);
    String reply = first.ask("SET", key, "v".repeat(33 << 10));
    if (reply.startsWith("-OOM")) {
      throw new IOException("eviction has not caught up with an earlier attempt");
    }
    RedisLoad.checked("SET", reply);
    Await.until("an eviction", LIMIT, () -> ask(second, "DBSIZE").get(0).matches(":[01]"));
  }

  private static void store(RespClient first, RespClient second, String key) throws IOException {
    ask(first, "HSET " + key + "hash z 1 a 2 m 3");
    ask(second, "HPEXPIREAT " + key + "hash " + FAR + " FIELDS 1 a");
    String dump = RedisLoad.checked("DUMP", first.ask("DUMP", key + "hash"));
    String payload = dump.substring(dump.indexOf('\n') + 1, dump.length() - 2);
    RedisLoad.checked("RESTORE", second.ask("RESTORE", key + "copy", "0", payload));
    // The purge of this field shows in the comparison of the replicas.
    ask(first, "HPEXPIRE " + key + "hash 30 FIELDS 1 z");
    ask(first, "XADD " + key + "stream 1-1 f v");
    assertThat(ask(second, "XREAD STREAMS " + key + "stream +")).endsWith("1-1", "f", "v");
    String count = "redis.call('SET',KEYS[1],#redis.call('KEYS',ARGV[1]))";
    ask(first, "EVAL " + count + " 1 " + key + "count " + key + "*");
    assertThat(ask(second, "SET " + key + "count seen IFEQ 3")).containsExactly("+OK");
  }

  private static void storeDocuments(RespClient first, RespClient second, String key)
      throws IOException {
    ask(first, "JSON.SET " + key + "document $ {\"z\":1,\"a\":[]}");
    ask(second, "JSON.ARRAPPEND " + key + "document $.a 2.5");
    ask(first, "BF.INSERT " + key + "filter CAPACITY 2 ITEMS a b c");
    assertThat(ask(second, "BF.EXISTS " + key + "filter c")).containsExactly(":1");
    String library =
        "#!lua name=reader\nredis.register_function('read', function() return redis.call('JSON.GET', '%s') end)"
            .formatted(key + "document");
    RedisLoad.checked("FUNCTION", second.ask("FUNCTION", "LOAD", "REPLACE", library));
    assertThat(ask(first, "FCALL read 1 " + key + "document"))
        .containsExactly("{\"z\":1,\"a\":[2.5]}");
  }

  private static void wake(RespClient first, RespClient second, String key) throws IOException {
    first.send(RespClient.request("BLPOP", key + "jobs", "0"));
    ask(second, "RPUSH " + key + "jobs job");
    assertThat(lines("BLPOP", first.reply())).containsExactly(key + "jobs", "job");

    ask(first, "HELLO 3");
    ask(first, "SUBSCRIBE " + key);
    ask(second, "PUBLISH " + key + " news");
    assertThat(lines("SUBSCRIBE", first.reply())).containsExactly("message", key, "news");

    ask(first, "CLIENT TRACKING ON");
    String cached = ask(first, "GET " + key + "cached").get(0);
    ask(second, "SET " + key + "cached new");
    List<String> push = lines("CLIENT TRACKING", first.reply());
    if (cached.equals("invalidate") || push.equals(List.of("invalidate", "_"))) {
      throw new IOException("all keys were invalidated, as when a node falls behind");
    }
    assertThat(push).containsExactly("invalidate", key + "cached");
  }

  private boolean sentinelsAgree() throws IOException {
    Set<String> masters = new HashSet<>();
    for (int port : sentinelPorts) {
      masters.add(RespClient.askOnce(port, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "mymaster"));
    }
    return ports.stream()
        .anyMatch(
            port -> masters.stream().allMatch(master -> master.endsWith("\n" + port + "\r\n")));
  }

  private static List<String> ask(RespClient client, String command) throws IOException {
    return lines(command, client.ask(command.split(" ")));
  }

  /** The lines of a reply, without the lengths of arrays and strings. */
  private static List<String> lines(String command, String reply) throws IOException {
    return RedisLoad.checked(command, reply)
        .lines()
        .filter(line -> !line.matches("[*$>].*"))
        .toList();
  }
}
