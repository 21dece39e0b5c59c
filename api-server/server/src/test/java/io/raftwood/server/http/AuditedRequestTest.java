package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cluster.user.Role;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.server.client.AuditLines;
import io.raftwood.server.client.access.CredentialCheckTest;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.http.call.Route;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AuditedRequestTest {
  private final AuditLines lines = new AuditLines();
  private final TestServer server;

  AuditedRequestTest() throws IOException {
    server =
        new TestServer(
            TestServer.settings().with(new AccessSettings(true, 1_000, Optional.empty())));
    server.user("root", "p", Role.values());
    server.user("shop", "p", Role.READ, Role.WRITE);
  }

  @AfterEach
  void stop() {
    server.close();
    lines.close();
  }

  private static String as(String user) {
    return "Authorization: " + CredentialCheckTest.basic(user + ":p");
  }

  private List<Route> covered() {
    return server.routes().stream().filter(AuditedRequest::covers).toList();
  }

  @Test
  void everyChangeHasOneLineAlsoIfItIsRefused() throws IOException {
    assertThat(covered())
        .map(Route::operation)
        .contains(
            "set_table",
            "admin/users/put",
            "admin/import",
            "admin/import/remove",
            "admin/restore/put",
            "admin/log-level");
    for (Route route : covered()) {
      server.ask("POST", route.path(), as("shop"));
      assertThat(lines.take())
          .containsExactly("action=" + route.operation() + " outcome=forbidden user=shop");
      server.ask("POST", route.path(), as("root"));
      assertThat(lines.take())
          .singleElement()
          .asString()
          .matches("action=" + route.operation() + " outcome=[a-z-]+ user=root");
    }
  }

  @Test
  void onlyKnownReadsAreExemptDespiteTheirMethod() {
    assertThat(server.routes())
        .filteredOn(route -> route.path().startsWith("/admin/") && !route.method().equals("GET"))
        .filteredOn(route -> !AuditedRequest.covers(route))
        .map(route -> route.path().substring("/admin/".length()))
        .containsOnly(
            ("check sizes import/present import/sizes backup/renew backup/hold"
                    + " backup/release backup/page backup/end")
                .split(" ", 0));
  }

  @Test
  void everyWayToOpenAViewHasALine() throws IOException {
    String backup = "backup=" + "a".repeat(32);
    for (String request :
        List.of(
            "begin?group=data-0",
            "open?groups=data-0&millis=100&" + backup,
            "replay?group=data-0&index=3&" + backup,
            "replay?group=data-0&time=4&" + backup)) {
      server.ask("POST", "/admin/backup/" + request, as("root"));
      assertThat(lines.take())
          .containsExactly(
              "action=admin/backup/" + request.replaceAll("[?&]", " ") + " outcome=ok user=root");
    }
  }

  @Test
  void readsHaveNoLine() throws IOException {
    server.ask("GET", "/admin/users", as("root"));
    server.ask("POST", "/admin/users", as("root"));
    server.ask("POST", "/admin/backup/page", as("root"));
    assertThat(lines.take()).isEmpty();
  }

  @Test
  void aLineHasNeitherAPasswordNorAnUnprovedName() throws IOException {
    try (RawClient client = server.connect()) {
      client
          .send(
              RawClient.head(
                      "POST",
                      "/admin/users/put?name=new&roles=read&password=secret",
                      as("root"),
                      "Content-Length: 6")
                  + "secret")
          .read();
    }
    server.ask("POST", "/admin/users/remove?name=a%0Ab", as("secret"));
    assertThat(lines.take())
        .containsExactly(
            "action=admin/users/put name=new roles=read outcome=ok user=root",
            "action=login outcome=unauthorized user=",
            "action=admin/users/remove name=a%0Ab outcome=unauthorized user=");
  }

  @Test
  void everyParameterIsShownOrLeftOutOnPurpose() throws IOException {
    JSONObject api = JSON.parseObject(server.ask("GET", "/openapi.json").text());
    JSONObject shared = api.getJSONObject("components").getJSONObject("parameters");
    Set<String> names = new HashSet<>();
    for (Route route : covered()) {
      JSONObject post =
          api.getJSONObject("paths").getJSONObject(route.path()).getJSONObject("post");
      for (JSONObject given :
          Optional.ofNullable(post.getList("parameters", JSONObject.class)).orElse(List.of())) {
        String reference = given.getString("$ref");
        names.add(
            (reference == null ? given : shared.getJSONObject(reference.replaceFirst(".*/", "")))
                .getString("name"));
      }
    }
    AuditedRequest.PARAMETERS.forEach(names::remove);
    assertThat(names)
        .containsOnly("id", "job", "timeout", "clock", "redis-alone", "token", "Idempotency-Key");
  }

  @Test
  void failedLoginsAndDeniedRequestsHaveALine() throws IOException {
    server.user("reader", "p", Role.READ);
    server.confine("shop", DatabaseSet.of(1));
    server.ask("GET", "/get?key=k", "Authorization: " + CredentialCheckTest.basic("shop:wrong"));
    server.ask("GET", "/get?key=k");
    server.ask("GET", "/put?key=k&val=v", as("reader"));
    server.ask("GET", "/redis/keys?db=2", as("shop"));
    server.ask("GET", "/get?key=k", as("reader"));
    String batch = "{\"call\":\"del\",\"key\":\"k\"}\n".repeat(3);
    try (RawClient client = server.connect()) {
      String length = "Content-Length: " + batch.length();
      client.send(RawClient.head("POST", "/batch", as("reader"), length) + batch).read();
    }
    assertThat(lines.take())
        .containsExactly(
            "action=login outcome=unauthorized user=shop",
            "action=denied command=get outcome=unauthorized user=",
            "action=denied command=put outcome=forbidden user=reader",
            "action=denied command=redis/keys outcome=forbidden user=shop",
            "action=denied command=batch outcome=forbidden user=reader");
  }
}
