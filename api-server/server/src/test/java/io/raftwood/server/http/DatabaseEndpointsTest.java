package io.raftwood.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.cluster.user.Role;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.level.FeatureLevel;
import io.raftwood.server.client.access.CredentialCheckTest;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Route;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How a request chooses its database, and who may use it. */
class DatabaseEndpointsTest {
  private static final String WRONG = "wrong-database";

  private final OneReplica replica = new OneReplica();
  private TestServer server;
  private String login = "";

  private void start(TestHttpSettings settings) throws IOException {
    replica.raise(FeatureLevel.NEWEST);
    server = new TestServer(settings, replica::in);
  }

  private void startWithUsers() throws IOException {
    start(TestServer.settings().with(new AccessSettings(true, 1_000, Optional.empty())));
    server.user("root", "p", Role.values());
    server.user("shop", "p", Role.READ, Role.WRITE);
    server.confine("shop", DatabaseSet.of(3));
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private RawClient.Response send(String method, String target, String body, String... more)
      throws IOException {
    List<String> headers = new ArrayList<>(List.of(more));
    headers.add("Content-Length: " + body.length());
    if (target.contains("/dt/") || target.equals("/range")) {
      headers.add("Content-Type: application/x-www-form-urlencoded");
    }
    if (!login.isEmpty()) {
      headers.add("Authorization: " + CredentialCheckTest.basic(login + ":p"));
    }
    try (RawClient client = server.connect()) {
      return client
          .send(RawClient.head(method, target, headers.toArray(String[]::new)))
          .send(body)
          .read()
          .orElseThrow();
    }
  }

  /** The error of the response if it has one, and its body. */
  private String post(String target, String body, String... headers) throws IOException {
    RawClient.Response response = send("POST", target, body, headers);
    return Objects.toString(response.header("Error"), "") + new String(response.body(), UTF_8);
  }

  @Test
  void eachDatabaseHasItsOwnRecordsAndTrees() throws IOException {
    start(TestServer.settings());
    for (String base : List.of("", "/db/3", "/db/15")) {
      post(base + "/put?key=k", "key" + base);
      post(base + "/hset?tb=t&key=f", "field" + base);
      post(base + "/dt/create", "tree_id=t");
      post(base + "/dt/insert", "tree_id=t&key=e&value=entry" + base.length());
    }
    for (String base : List.of("", "/db/3", "/db/15")) {
      assertThat(post(base + "/get?key=k", "")).isEqualTo("key" + base);
      assertThat(post(base + "/hget?tb=t&key=f", "")).isEqualTo("field" + base);
      assertThat(post(base + "/dt/get", "tree_id=t&key=e")).contains("entry" + base.length());
      assertThat(post(base + "/txn", "{\"then\":\"get\",\"key\":\"k\"}"))
          .contains("\"key" + base + "\"");
    }
    assertThat(post("/db/0/get?key=k", "")).isEqualTo("key");
    assertThat(post("/db/4/get?key=k", "")).isEqualTo("not-found");
  }

  @Test
  void aPathOfNoDatabaseIsUnknown() throws IOException {
    start(TestServer.settings());
    for (String base :
        List.of("/db/16", "/db/03", "/db/-1", "/db/x", "/db", "/db/3/db/3", "/db/3/..")) {
      assertThat(post(base + "/put?key=k", "v")).as(base).startsWith("unknown-path");
    }
    assertThat(post("/db/3/admin/users", "")).startsWith("unknown-path");
    assertThat(post("/get?key=k", "")).isEqualTo("not-found");
  }

  @Test
  void theParameterDbIsRefusedUnlessItIsTheRequestsDatabase() throws IOException {
    start(TestServer.settings());
    post("/put?key=k&db=0", "kept");
    post("/dt/create", "tree_id=t&db=0");
    for (String[] request :
        new String[][] {
          {"/del?key=k&db=3", ""},
          {"/del?key=k&db=", ""},
          {"/del?key=k&database=3", ""},
          {"/db/3/del?key=k&db=0", ""},
          {"/range", "db=3"},
          {"/dt/drop", "tree_id=t&db=3"},
          {"/dt/drop?db=3", "tree_id=t"},
          {"/dt/load?tree_id=t&db=3", "a\tb"},
          {"/batch?db=3", "{\"call\":\"del\",\"key\":\"k\"}"},
          {"/txn?db=3", "{\"then\":\"del\",\"key\":\"k\"}"},
          {"/batch", "{\"call\":\"del\",\"key\":\"k\",\"db\":3}"},
          {"/txn", "{\"then\":\"dt/drop\",\"tree_id\":\"t\",\"db\":3}"},
          {"/db/3/redis/keys?db=0", ""}
        }) {
      assertThat(post(request[0], request[1])).as(request[0]).contains(WRONG);
    }
    assertThat(post("/del?key=k&db=0&db=3", "")).startsWith("duplicate-parameter");
    assertThat(post("/get?key=k", "")).isEqualTo("kept");
    assertThat(post("/dt/getroot", "tree_id=t")).contains("success");
  }

  @Test
  void anIdempotencyKeyCountsInItsDatabaseAlone() throws IOException {
    start(TestServer.settings());
    String increment = "{\"then\":\"hincrby\",\"tb\":\"t\",\"key\":\"f\",\"val\":\"1\"}";
    for (String base : List.of("", "/db/3", "/db/4", "/db/3", "/db/0")) {
      post(base + "/hincrby?tb=t&key=f&val=1", "", "Idempotency-Key: one");
      post(base + "/txn", increment, "Idempotency-Key: two");
      assertThat(post(base + "/hget?tb=t&key=f", "")).as(base).isEqualTo("2");
    }
  }

  @Test
  void aLoginChoosesTheDatabase() throws IOException {
    startWithUsers();
    login = "shop+3";
    post("/put?key=k", "v");
    assertThat(post("/db/3/get?key=k", "")).isEqualTo("v");
    assertThat(send("GET", "/whoami", "").text()).contains("\"shop\"");
    login = "root";
    assertThat(post("/db/3/get?key=k", "")).isEqualTo("v");
    assertThat(post("/get?key=k", "")).isEqualTo("not-found");
  }

  @Test
  void aLoginsDatabaseIsNeverIgnored() throws IOException {
    startWithUsers();
    login = "root+3";
    assertThat(post("/db/0/put?key=k", "v")).startsWith(WRONG);
    assertThat(post("/admin/import?family=1&rule=keep", "v")).startsWith(WRONG);
    login = "root+16";
    assertThat(post("/put?key=k", "v")).startsWith(WRONG);
    login = "root+3+3";
    assertThat(send("POST", "/put?key=k", "v").status()).isEqualTo(401);
  }

  @Test
  void withoutPasswordsALoginChoosesNothing() throws IOException {
    start(TestServer.settings());
    login = "shop+3";
    assertThat(post("/put?key=k", "v")).startsWith(WRONG);
    login = "shop";
    assertThat(post("/get?key=k", "")).isEqualTo("not-found");
  }

  @Test
  void aConfinedUserReachesEveryEndpointOfItsDatabaseAndNoneOfAnother() throws IOException {
    startWithUsers();
    for (Route route : server.endpoint.routes().in(3).all()) {
      if (route.access() == Access.FREE
          || route.access() == Access.ADMIN
          || route.path().matches("/redis|/watch")) {
        continue;
      }
      String method = route.method().isEmpty() ? "GET" : route.method();
      // A line without a key is admitted before it is refused as malformed.
      String body = route.family() == OutcomeGroup.BATCH ? "{\"call\":\"get\"}" : "";
      for (String[] way :
          new String[][] {{"shop", "/db/2"}, {"shop+2", ""}, {"shop", "/db/3"}, {"shop+3", ""}}) {
        login = way[0];
        RawClient.Response response = send(method, way[1] + route.path(), body);
        String all = response.headers() + new String(response.body(), UTF_8);
        assertThat(all.contains("forbidden"))
            .as(way[0] + way[1] + route.path())
            .isEqualTo((way[0] + way[1]).endsWith("2"));
      }
    }
  }
}
