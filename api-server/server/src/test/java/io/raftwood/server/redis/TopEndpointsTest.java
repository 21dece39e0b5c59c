package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.RespClient;
import io.raftwood.cluster.user.Role;
import io.raftwood.server.client.access.CredentialCheckTest;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.http.RawClient;
import io.raftwood.server.http.TestServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** For whom and what requests are counted. They are few enough that each one is a sample. */
class TopEndpointsTest {
  private TestRedis server;

  @BeforeEach
  void start() throws IOException {
    // One thread has counted a request before it reads the next.
    server =
        TestRedis.inMemory(
            TestServer.oneIoThread()
                .withSlow(Duration.ofMillis(1))
                .with(new AccessSettings(true, 1_000, Optional.empty())));
    server.http.user("root", "p", Role.values());
    server.http.user("shop", "p", Role.READ, Role.WRITE);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private RawClient.Response ask(String login, String method, String target, String body)
      throws IOException {
    try (RawClient client = server.http.connect()) {
      client.send(
          RawClient.head(
              method,
              target,
              "Authorization: " + CredentialCheckTest.basic(login),
              "Content-Type: application/x-www-form-urlencoded",
              "Content-Length: " + body.length()));
      return client.send(body).read().orElseThrow();
    }
  }

  private JSONObject admin(String method, String target) throws IOException {
    return JSON.parseObject(ask("root:p", method, "/admin/" + target, "").text());
  }

  private void redis(String... commands) throws IOException {
    try (RespClient client = server.connect()) {
      assertThat(
              client
                  .send("AUTH shop p\r\n" + String.join("\r\n", commands) + "\r\nQUIT\r\n")
                  .rest())
          .doesNotContain("\n-");
    }
  }

  private static List<String> rows(JSONObject response, String list, String... fields) {
    return response.getList(list, JSONObject.class).stream()
        .map(row -> Stream.of(fields).map(row::getString).collect(Collectors.joining(" ")))
        .toList();
  }

  @Test
  void redisCommandsCountForTheirUserDatabaseAndKey() throws IOException {
    redis("SELECT 1", "SET k value", "GET k", "MULTI", "SELECT 2", "GET q", "EXEC");
    ask("shop:p", "POST", "/redis?db=3", "GET h\r\n");

    JSONObject top = admin("GET", "top?seconds=60&sort=bytes");

    assertThat(rows(top, "keys", "database", "name", "requests", "bytesIn", "bytesOut"))
        .containsExactly("1 k 2 13 16", "2 q 1 4 9", "3 h 1 4 5");
    assertThat(rows(top, "users", "name", "requests")).containsExactly("shop 10");
    assertThat(rows(top, "databases", "database", "requests"))
        .containsExactlyInAnyOrder("0 1", "1 4", "2 4", "3 1");
  }

  @Test
  void httpRequestsCountForTheirKeyTableOrTree() throws IOException {
    ask("shop:p", "POST", "/put?key=a%20b", "value");
    ask("shop:p", "GET", "/get?key=a%20b", "");
    ask("shop:p", "GET", "/hget?tb=t&key=field", "");
    ask("shop:p", "GET", "/cache/hget?tb=c&key=field", "");
    ask("shop:p", "POST", "/dt/get", "tree_id=oak&key=entry");
    ask("shop:p", "POST", "/batch", "{\"call\":\"get\",\"key\":\"%s\"}".formatted("n".repeat(300)));

    JSONObject top = admin("GET", "top?seconds=60");

    assertThat(rows(top, "keys", "kind", "name"))
        .containsExactlyInAnyOrder(
            "key a b", "table t", "cache c", "tree oak", "key " + "n".repeat(200));
    assertThat(rows(top, "keys", "requests", "bytesIn", "bytesOut")).startsWith("2 23 5");
    assertThat(rows(top, "apis", "name", "requests")).containsExactly("hustdb 5", "dt 1");
    assertThat(rows(top, "users", "name", "requests")).containsExactly("shop 6");
  }

  @Test
  void aNameThatWasNotProvedIsNoUser() throws IOException {
    ask("shop:p", "GET", "/admin/top", "");
    ask("claimed:p", "GET", "/livez", "");
    ask("claimed:p", "GET", "/get?key=k", "");

    assertThat(rows(admin("GET", "top?seconds=60"), "users", "name", "requests"))
        .containsExactly(" 2", "shop 1");
  }

  @Test
  void theSlowLogNamesUserAndDatabase() throws IOException {
    redis("SELECT 4", "EVAL \"for i = 1, 100000 do tostring(i) end\" 0");
    ask("shop:p", "POST", "/redis/describe?db=5", "k".repeat(16 << 20));

    assertThat(rows(admin("GET", "slowlog"), "requests", "operation", "user", "database"))
        .contains("redis-eval shop 4", "redis/describe shop 5");
  }

  @Test
  void sizesCoverAllTypesAndTakeThePrefixLiterally() throws IOException {
    redis(
        "SET [*]/a/s 1",
        "SET */a/s 1",
        "SELECT 3",
        "HSET [*]/b/h f 1234",
        "RPUSH [*]/b/l 1 2 3",
        "SET \"[*]/\\xff\" 1");

    JSONObject scan;
    do {
      scan = admin("POST", "sizes?job=1&prefix=%5B*%5D/&separator=/");
    } while (!scan.getBoolean("done"));

    assertThat(rows(scan, "prefixes", "database", "name", "keys", "bytes"))
        .containsExactly("3 [*]/b/ 2 46", "0 [*]/a/ 1 8", "3 [*]/ 1 6");
    assertThat(rows(scan, "largest", "name", "nameBase64"))
        .startsWith("[*]/b/l null")
        .endsWith("null WypdL/8=");
  }

  @Test
  void badParametersAreNamed() throws IOException {
    for (String target :
        List.of(
            "top?seconds=0",
            "top?seconds=61",
            "top?sort=size",
            "sizes?job=",
            "sizes?db=16&job=1",
            "sizes?prefix=" + "p".repeat(201) + "&job=1",
            "sizes?separator=%z&job=1")) {
      RawClient.Response response =
          ask("root:p", target.startsWith("top") ? "GET" : "POST", "/admin/" + target, "");
      assertThat(response.status()).as(target).isEqualTo(400);
      assertThat(response.header("Error")).endsWith(":" + target.split("[?=]", -1)[1]);
    }
  }
}
