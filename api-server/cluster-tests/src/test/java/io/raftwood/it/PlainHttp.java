package io.raftwood.it;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Base64;
import java.util.List;

/** Requests of any kind to the nodes of a cluster, with a connection for each. Thread-safe. */
public record PlainHttp(Cluster cluster) {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /**
   * Asks node {@code i}.
   *
   * @param credentials {@code name:password}; empty = none
   */
  public HttpReply ask(int i, String method, String target, String credentials, String body)
      throws IOException {
    List<HttpReply.Header> headers = credentials.isEmpty() ? List.of() : basic(credentials);
    try (HustdbClient client = cluster.client(i, TIMEOUT)) {
      return client.request(method, target, headers, body.getBytes(StandardCharsets.UTF_8));
    }
  }

  /** The status alone. */
  public int status(int i, String method, String target, String credentials, String body)
      throws IOException {
    return ask(i, method, target, credentials, body).status();
  }

  /** The header that says {@code credentials}, {@code name:password}. */
  public static List<HttpReply.Header> basic(String credentials) {
    byte[] pair = credentials.getBytes(StandardCharsets.UTF_8);
    String value = "Basic " + Base64.getEncoder().encodeToString(pair);
    return List.of(new HttpReply.Header("Authorization", value));
  }

  /** Creates the first user at node 0, with its setup token; returns the status. */
  public int addFirstUser(String query, String password) throws IOException {
    String target = "/admin/users/put?" + query;
    int status = status(0, "POST", target, "", password);
    if (status != 403) {
      return status;
    }
    String token = Files.readString(cluster.node(0).data().resolve("setup-token"));
    return status(0, "POST", target + "&token=" + token, "", password);
  }
}
