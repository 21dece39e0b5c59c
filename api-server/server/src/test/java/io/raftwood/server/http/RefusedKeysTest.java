package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.level.FeatureLevel;
import io.raftwood.redis.ObjectWrite;
import io.raftwood.server.client.settings.HustdbDialect;
import io.raftwood.server.http.RawClient.Response;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests on keys that are refused for what Redis' side of database 0 has. */
class RefusedKeysTest {
  private static final String PUT_FREE = "{\"then\":\"put\",\"key\":\"free\",\"val\":\"v\"}\n";

  private final OneReplica replica = new OneReplica();

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anObjectIsOfTheWrongKindAndStays(boolean strict) throws IOException {
    addObject(FeatureLevel.NEWEST);
    try (TestServer server =
        new TestServer(
            strict ? TestServer.settings().with(HustdbDialect.STRICT) : TestServer.settings(),
            replica::in)) {
      for (String call : List.of("put?val=v&", "put?val=v&ver=1&", "del?", "get?", "exist?")) {
        assertRefused(server.ask("GET", "/" + call + "key=jobs"), "wrong-kind");
      }
      assertRefused(server.ask("GET", "/get?key=free"), "not-found");
      assertThat(server.ask("GET", "/hset?tb=jobs&key=jobs&val=v").status()).isEqualTo(200);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"put\",\"val\":\"v\"", "\"del\""})
  void aWriteToAnObjectUndoesItsTransaction(String call) throws IOException {
    addObject(FeatureLevel.NEWEST);
    try (TestServer server = new TestServer(TestServer.settings(), replica::in)) {
      Response refused = transact(server, PUT_FREE + "{\"key\":\"jobs\",\"then\":" + call + "}");
      assertThat(refused.header("Error")).isEqualTo("call-refused:line 2: wrong-kind");
      assertRefused(server.ask("GET", "/get?key=free"), "not-found");
    }
  }

  @Test
  void atLevelNineAPutReplacesAnObjectAsOnOlderReplicas() throws IOException {
    addObject(9);
    try (TestServer server = new TestServer(TestServer.settings(), replica::in)) {
      assertRefused(server.ask("GET", "/del?key=jobs"), "not-found");
      assertThat(server.ask("GET", "/put?key=jobs&val=v").status()).isEqualTo(200);
    }
  }

  @Test
  void aKeyAboveTheLimitOfItsDatabaseIsRefused() throws IOException {
    replica.raise(FeatureLevel.NEWEST);
    replica.limit(10);
    String error = "too-long:value exceeds the limit of the database";
    try (TestServer server = new TestServer(TestServer.settings(), replica::in)) {
      assertThat(server.ask("GET", "/put?key=k&val=123456789").status()).isEqualTo(200);
      assertRefused(server.ask("GET", "/put?key=k&val=1234567890"), error);
      String put = "{\"then\":\"put\",\"key\":\"k\",\"val\":\"1234567890\"}";
      assertThat(transact(server, PUT_FREE + put).header("Error"))
          .isEqualTo("call-refused:line 2: " + error);
      assertRefused(server.ask("GET", "/get?key=free"), "not-found");
      assertThat(server.ask("GET", "/get?key=k").text()).isEqualTo("123456789");
      assertThat(server.ask("GET", "/hset?tb=t&key=k&val=1234567890").status()).isEqualTo(200);
    }
  }

  private void addObject(int level) {
    replica.raise(level);
    replica.redis(new ObjectWrite.AddMembers(Bytes.utf8("jobs"), List.of(Bytes.utf8("m"))));
  }

  private static Response transact(TestServer server, String lines) throws IOException {
    return server.ask("POST", "/txn", Bytes.utf8(lines).unsafeArray());
  }

  private static void assertRefused(Response response, String error) {
    assertThat(response.header("Error")).isEqualTo(error);
    assertThat(response.status()).isEqualTo(404);
    assertThat(response.header("Version")).isEqualTo("0");
  }
}
