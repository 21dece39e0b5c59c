package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.raft.ClientKey;
import io.raftwood.server.http.RawClient.Response;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the store is told about a request with an idempotency key. */
class KeyBindingTest {
  private static final String PUT = "{\"call\":\"put\",\"key\":\"a\",\"val\":\"1\"}\n";

  @Test
  void theFingerprintCoversOperationQueryAndBody() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings())) {
      ClientKey first = keyOf(server, "/put?tb=t&key=a", "1");

      assertThat(keyOf(server, "/put?tb=t&key=a", "1")).isEqualTo(first);
      assertThat(
              List.of(
                  first,
                  keyOf(server, "/hset?tb=t&key=a", "1"),
                  keyOf(server, "/put?tb=t&key=b", "1"),
                  keyOf(server, "/put?tb=t&key=a", "2")))
          .extracting(ClientKey::request)
          .doesNotHaveDuplicates();
    }
  }

  @Test
  void theLinesOfABatchInheritItsKeyUnlessTheyHaveTheirOwn() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings())) {
      ClientKey first = keyOf(server, "/batch", PUT);

      assertThat(keyOf(server, "/batch", PUT)).isEqualTo(first);
      assertThat(keyOf(server, "/batch", PUT.replace("1", "2")).name()).isNotEqualTo(first.name());
      String own = PUT.replace("}", ",\"idempotency-key\":\"own\"}");
      assertThat(keyOf(server, "/batch", own).name().toUtf8()).isEqualTo("own");
      assertThat(post(server, "/batch", "k".repeat(129), PUT).header("Error"))
          .isEqualTo("too-long:Idempotency-Key");
    }
  }

  private static ClientKey keyOf(TestServer server, String target, String body) throws IOException {
    assertThat(post(server, target, "order", body).status()).isEqualTo(200);
    return ClientKey.of(server.store.lastOptions().idempotencyKey()).orElseThrow();
  }

  private static Response post(TestServer server, String target, String key, String body)
      throws IOException {
    try (RawClient client = server.connect()) {
      String length = "Content-Length: " + body.length();
      client.send(RawClient.head("POST", target, "Idempotency-Key: " + key, length) + body);
      return client.read(false).orElseThrow();
    }
  }
}
