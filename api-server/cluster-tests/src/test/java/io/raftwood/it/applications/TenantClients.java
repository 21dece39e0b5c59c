package io.raftwood.it.applications;

import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.exceptions.JedisException;

/** Five libraries, each of which writes at every node as the user {@code shop}, in database 1. */
final class TenantClients implements AutoCloseable {
  private static final List<String> LIBRARIES =
      List.of("ioredis", "node-redis", "bullmq", "redis-py", "jedis");

  private final List<String> clients = new ArrayList<>();
  private final List<Application> programs = new ArrayList<>();
  private final Queue<String> ofJedis = new ConcurrentLinkedQueue<>();
  private volatile boolean closed;

  TenantClients(List<Integer> ports, Path directory, String password) throws IOException {
    programs.add(new Application("tenant/node_clients.cjs", ports, directory, password));
    programs.add(new Application("tenant/python_client.py", ports, directory, password));
    for (int port : ports) {
      LIBRARIES.forEach(library -> clients.add(library + "@" + port));
      new Thread(() -> runJedis(port, password)).start();
    }
  }

  private void runJedis(int port, String password) {
    var config =
        DefaultJedisClientConfig.builder()
            .socketTimeoutMillis(60_000)
            .user("shop")
            .password(password)
            .database(1)
            .build();
    try (var client =
        RedisClient.builder()
            .hostAndPort(new HostAndPort("127.0.0.1", port))
            .clientConfig(config)
            .build()) {
      while (!closed) {
        try {
          client.incr("jedis");
          ofJedis.add("ok jedis@" + port);
        } catch (JedisException e) {
          ofJedis.add("error jedis@" + port + " " + e + " " + e.getCause());
        }
        Await.pause(Duration.ofMillis(20).toNanos());
      }
    }
  }

  private List<String> lines(String start) {
    return Stream.concat(
            programs.stream().flatMap(one -> one.printed("").stream()), ofJedis.stream())
        .filter(line -> line.startsWith(start))
        .toList();
  }

  List<String> errors() {
    return lines("error ").stream().distinct().toList();
  }

  /** Waits until each client has done {@code count} more writes or jobs. */
  void awaitProgress(int count) {
    List<String> before = lines("ok ");
    for (String client : clients) {
      String line = "ok " + client;
      long target = before.stream().filter(line::equals).count() + count;
      Await.until(
          client + " goes on",
          Cluster.READY_LIMIT,
          () -> lines(line).size() >= target,
          this::toString);
    }
  }

  /** Whether each client has had an error that contains {@code text}. */
  boolean allFailedWith(String text) {
    List<String> errors = errors().stream().filter(line -> line.contains(text)).toList();
    return clients.stream()
        .allMatch(client -> errors.stream().anyMatch(line -> line.contains(client)));
  }

  @Override
  public String toString() {
    return String.join("\n", errors()) + "\n" + programs;
  }

  /** Ends the clients; what they have reported stays. */
  void stop() {
    closed = true;
    programs.forEach(Application::close);
  }

  @Override
  public void close() {
    stop();
  }
}
