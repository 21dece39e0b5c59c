package io.raftwood.it.soak;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.bench.client.RespClient;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * An application's TLS connections to all nodes, which it uses in turns. An error that a fault
 * explains is an {@link IOException}, and leaves the outcome unknown. Not thread-safe.
 */
final class SoakClient implements Closeable {
  private static final int CALLS_PER_TURN = 10;
  private static final List<String> TRANSIENT =
      List.of("-TRYAGAIN", "-CLUSTERDOWN", "-ERR outcome unknown");
  private static final Set<String> TRANSIENT_OUTCOMES =
      Set.of("no-quorum", "not-ready", "overloaded", "outcome-unknown");

  private final SoakCluster cluster;
  private final int database;
  private final Map<Integer, HustdbClient> https = new HashMap<>();
  private final Map<Integer, RespClient> redis = new HashMap<>();
  private final Map<Integer, String> passwords = new HashMap<>();
  private int calls;

  SoakClient(SoakCluster cluster, int database) {
    this(cluster, database, 0);
  }

  SoakClient(SoakCluster cluster, int database, int firstNode) {
    this.cluster = cluster;
    this.database = database;
    this.calls = firstNode * CALLS_PER_TURN;
  }

  /** A text that depends on {@code id} alone, begins with it, and hardly compresses. */
  static String value(long id, int bytes) {
    byte[] noise = new byte[bytes / 4 * 3];
    new SplittableRandom(id).nextBytes(noise);
    return id + "." + Base64.getUrlEncoder().encodeToString(noise);
  }

  /** The content of a bulk reply; empty for nil. */
  static String text(String reply) {
    return reply.substring(reply.indexOf('\n') + 1).strip();
  }

  HttpReply http(String method, String target, String body, HttpReply.Header... more)
      throws IOException {
    List<HttpReply.Header> headers = new ArrayList<>(List.of(more));
    headers.add(cluster.authorization());
    int node = nextNode();
    try {
      HttpReply reply =
          https
              .computeIfAbsent(node, cluster::https)
              .request(method, target, headers, body.getBytes(UTF_8));
      String error = reply.header("Error").orElse("").split(":", 2)[0];
      if (TRANSIENT_OUTCOMES.contains(error)) {
        throw new IOException(error);
      }
      assertThat(reply.status())
          .as("%s: %s", target, error)
          .isEqualTo(error.equals("not-found") ? 404 : 200);
      return reply;
    } catch (IOException e) {
      leave(node);
      throw e;
    }
  }

  String ask(String... arguments) throws IOException {
    return pipeline(List.of(RespClient.request(arguments))).get(0);
  }

  long number(String... arguments) throws IOException {
    return Long.parseLong(ask(arguments).substring(1).strip());
  }

  /** Sends a request for each number from {@code first} on. */
  List<String> pipeline(int first, int count, IntFunction<String> request) throws IOException {
    return pipeline(IntStream.range(first, first + count).mapToObj(request).toList());
  }

  private List<String> pipeline(List<String> requests) throws IOException {
    int node = nextNode();
    try {
      return exchange(connection(node), requests);
    } catch (IOException | AssertionError e) {
      leave(node);
      throw e;
    }
  }

  /** The current Redis connection, logged in. */
  RespClient connection() throws IOException {
    return connection(nextNode());
  }

  private RespClient connection(int node) throws IOException {
    if (!redis.containsKey(node)) {
      redis.put(node, new RespClient(cluster.connect(cluster.redisPorts.get(node))));
      passwords.remove(node);
    }
    String password = cluster.password;
    if (!password.equals(passwords.put(node, password))) {
      exchange(
          redis.get(node),
          List.of(
              RespClient.request("AUTH", SoakCluster.USER, password),
              RespClient.request("SELECT", "" + database)));
    }
    return redis.get(node);
  }

  private static List<String> exchange(RespClient client, List<String> requests)
      throws IOException {
    client.send(String.join("", requests));
    List<String> replies = new ArrayList<>();
    while (replies.size() < requests.size()) {
      String reply = client.reply();
      if (isTransient(reply)) {
        throw new IOException(reply.strip());
      }
      assertThat(reply).doesNotStartWith("-");
      replies.add(reply);
    }
    return replies;
  }

  /** Whether a fault explains this Redis reply. */
  static boolean isTransient(String reply) {
    return TRANSIENT.stream().anyMatch(reply::startsWith);
  }

  private int nextNode() {
    return calls++ / CALLS_PER_TURN % cluster.members;
  }

  private void leave(int node) throws IOException {
    calls = (node + 1) * CALLS_PER_TURN;
    if (redis.containsKey(node)) {
      redis.remove(node).close();
    }
  }

  @Override
  public void close() throws IOException {
    https.values().forEach(HustdbClient::close);
    for (RespClient client : redis.values()) {
      client.close();
    }
  }
}
