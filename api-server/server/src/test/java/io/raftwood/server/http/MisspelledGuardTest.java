package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.server.client.settings.HustdbDialect;
import io.raftwood.server.http.RawClient.Response;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A write is not done unguarded because the name of its guard is wrong. */
class MisspelledGuardTest {
  private static final String PUT = "{\"call\":\"put\",\"key\":\"k\",\"val\":\"v\"";

  private TestServer server;

  @BeforeEach
  void start() throws IOException {
    server = new TestServer(TestServer.settings());
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void everyWriteOfARecordRefusesThem() throws IOException {
    List<String> writes =
        List.of("put", "del", "hset", "hdel", "hincrby", "sadd", "srem", "zadd", "zrem");
    List<String> names =
        List.of("version", "Ver", "expected_version", "If-Match", "oldValue", "idempotency-key");
    for (String write : writes) {
      for (String name : names) {
        Response refused = post("/" + write + "?tb=t&key=k&val=1&score=1&ver=&" + name + "=7", "m");
        assertThat(refused.status()).as("%s %s", write, name).isEqualTo(400);
        assertThat(refused.header("Error")).startsWith("misspelled-guard:" + name + ", use ");
      }
    }
    assertThat(server.store.commands()).isEmpty();
  }

  @Test
  void theCacheAndWholeRequestsRefuseThem() throws IOException {
    for (String target :
        List.of(
            "/cache/append?key=k&idempotencyKey=1",
            "/txn?idempotency-key=1",
            "/batch?idempotency_key=1",
            "/batch?Atomic=true")) {
      assertThat(post(target, PUT + "}").header("Error"))
          .as(target)
          .startsWith("misspelled-guard:");
    }
    assertThat(server.store.commands()).isEmpty();
  }

  @Test
  void besideTheGuardAndInReadsTheyAreIgnoredAsOtherNamesAre() throws IOException {
    for (String target :
        List.of(
            "/put?key=k&verbose=1&_=2&version=&version",
            "/put?key=k&ver=1&version=77",
            "/put?key=k&ver=0&Ver=77",
            "/get?key=k&version=77&idempotency_key=1",
            "/cache/put?key=k&ver=0&verbose=1")) {
      assertThat(post(target, "v").status()).as(target).isEqualTo(200);
    }
  }

  @Test
  void aMisspelledHeaderIsRefusedByEveryKindOfWrite() throws IOException {
    for (String name : List.of("X-Idempotency-Key", "idempotency_key", "IdempotentKey")) {
      for (String write :
          List.of("put", "del", "cache/append", "batch", "txn", "dt/drop", "dt/load")) {
        assertThat(withHeaders("/" + write + "?key=k&tree_id=t", name + ": 1").header("Error"))
            .as(write)
            .startsWith("misspelled-guard:" + name + ", use the header Idempotency-Key");
      }
    }
    assertThat(server.store.commands()).isEmpty();
    for (String headers :
        List.of("X-Idempotency-Key: 1\r\nIdempotency-Key: 1", "Idempotency-Note: 1")) {
      assertThat(withHeaders("/put?key=k", headers).status()).isEqualTo(200);
    }
    assertThat(withHeaders("/get?key=k", "X-Idempotency-Key: 1").status()).isEqualTo(200);
  }

  private Response withHeaders(String target, String headers) throws IOException {
    String form = "Content-Type: application/x-www-form-urlencoded\r\nContent-Length: 9\r\n";
    try (RawClient client = server.connect()) {
      client.send(RawClient.head("POST", target, form + headers) + "tree_id=t");
      return client.read(false).orElseThrow();
    }
  }

  @Test
  void inABatchOnlyThatLineFails() throws IOException {
    String lines =
        String.join(
            "\n",
            PUT + ",\"version\":77}",
            PUT + ",\"idempotency_key\":\"a\"}",
            PUT + ",\"if-not\":\"exist\"}",
            PUT + ",\"idempotency_key\":\"a\",\"idempotency-key\":\"a\",\"note\":1}");
    assertThat(post("/batch?atomic=true", lines).header("Error"))
        .isEqualTo("not-atomic:line 1: misspelled-guard:version, use ver");
    List<String> responses = post("/batch", lines).text().lines().toList();
    assertThat(responses.subList(0, 3))
        .allMatch(line -> line.startsWith("{\"status\":400,\"error\":\"misspelled-guard:"));
    assertThat(responses.get(3)).isEqualTo("{\"status\":200,\"version\":1}");
  }

  @Test
  void anEntryOfATreeStays() throws IOException {
    String entry = "tree_id=t&key=k";
    tree("create", entry);
    tree("insert", entry + "&value=v");
    for (Response refused :
        List.of(
            tree("delete", entry + "&oldValue=other"),
            tree("delete", entry + "&old-value="),
            tree("delete", entry + "&version=77"),
            tree("delete?old_value=other", entry),
            tree("setcas", entry + "&value=w&oldvalue=v"),
            tree("casmetaprop", "node_id=1.1&prop_name=p&value=w&oldvalue=v"),
            tree("drop", entry + "&idempotency_key=1"),
            post("/dt/load?tree_id=t&idempotency_key=1", "a\tb\n"))) {
      assertThat(refused.header("Error")).startsWith("misspelled-guard:");
      assertThat(refused.text()).contains("\"code\":805");
    }
    assertThat(tree("delete", entry + "&old_value=v&version=77&other=1").text())
        .contains("\"existed\":true");
  }

  @Test
  void strictModeIgnoresThemWhereTheOriginalDoes() throws IOException {
    server.close();
    server = new TestServer(TestServer.settings().with(HustdbDialect.STRICT));
    assertThat(withHeaders("/cache/hset?tb=t&key=k&ttl=5", "X-Idempotency-Key: 1").status())
        .isEqualTo(200);
    assertThat(withHeaders("/batch", "X-Idempotency-Key: 1").header("Error"))
        .startsWith("misspelled-guard:");
    assertThat(post("/put?key=k&version=77&idempotency_key=1", "first").status()).isEqualTo(200);
    assertThat(post("/batch", PUT + ",\"version\":77}").text()).contains("misspelled-guard:");
    assertThat(server.store.value(Bytes.utf8("k"))).contains(Bytes.utf8("first"));
  }

  private Response post(String target, String body) throws IOException {
    return server.ask("POST", target, body.getBytes(StandardCharsets.UTF_8));
  }

  private Response tree(String call, String form) throws IOException {
    try (RawClient client = server.connect()) {
      client.send(
          "POST /dt/"
              + call
              + " HTTP/1.1\r\nHost: x\r\nContent-Type: application/x-www-form-urlencoded"
              + ("\r\nContent-Length: " + form.length() + "\r\n\r\n" + form));
      return client.read(false).orElseThrow();
    }
  }
}
