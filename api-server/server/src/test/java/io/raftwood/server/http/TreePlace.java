package io.raftwood.server.http;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Role;
import io.raftwood.server.client.settings.AccessSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Where a client of DT works, and how it says so. */
enum TreePlace {
  DATABASE_0("", ""),
  DATABASE_3_BY_PATH("/db/3", ""),
  DATABASE_3_BY_LOGIN("", "shop+3");

  /** The trees of the tests, which database 0 has too if they run elsewhere. */
  private static final List<String> NAMES = List.of("t", "unknown", "fruit", "a", "b");

  private final String base;
  private final String login;

  TreePlace(String base, String login) {
    this.base = base;
    this.login = login;
  }

  /** A server on which this place can be chosen. */
  TestServer serve(TestHttpSettings settings) throws IOException {
    TestServer server =
        new TestServer(
            settings.with(new AccessSettings(!login.isEmpty(), 1_000, Optional.empty())));
    if (!login.isEmpty()) {
      server.user("root", "secret", Role.ADMIN);
      server.user("shop", "secret", Role.READ, Role.WRITE);
    }
    if (this != DATABASE_0) {
      try (TreeClient zero = inDatabaseZero(server)) {
        for (String name : NAMES) {
          zero.text("create", "tree_id=" + name);
          zero.text("insert", "tree_id=" + name + "&key=a&value=other");
        }
      }
    }
    return server;
  }

  TreeClient client(TestServer server) throws IOException {
    return new TreeClient(server, base, authorization(login));
  }

  /** The name under which the idempotency key {@code key} and a {@code suffix} reach the store. */
  Predicate<Bytes> stored(String key, String suffix) {
    Bytes plain = Bytes.utf8(key + suffix);
    // In another database the key is hashed with its number.
    return name -> name.toUtf8().endsWith(suffix) && name.equals(plain) == (this == DATABASE_0);
  }

  /** Stops {@code server}, and fails if a test in another database has changed database 0. */
  void close(TestServer server) throws IOException {
    try (server;
        TreeClient zero = inDatabaseZero(server)) {
      if (this != DATABASE_0) {
        server.trees.recover();
        server.admin.joined(true);
        zero.succeeds("list", "", "[\"a\",\"b\",\"fruit\",\"t\",\"unknown\"],\"more\":false");
        for (String name : NAMES) {
          zero.succeeds("range", "tree_id=" + name, "[[\"a\",\"other\"]],\"more\":false");
        }
      }
    }
  }

  private TreeClient inDatabaseZero(TestServer server) throws IOException {
    return new TreeClient(server, "", authorization(login.isEmpty() ? "" : "shop"));
  }

  private static List<String> authorization(String name) {
    byte[] pair = (name + ":secret").getBytes(StandardCharsets.US_ASCII);
    return name.isEmpty()
        ? List.of()
        : List.of("Authorization: Basic " + Base64.getEncoder().encodeToString(pair));
  }
}
