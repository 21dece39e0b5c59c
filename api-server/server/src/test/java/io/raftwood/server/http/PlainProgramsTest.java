package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.server.http.RawClient.Response;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs that know nothing of TLS, users or names, and a node without settings for them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PlainProgramsTest {
  private TestServer server;

  @BeforeAll
  void start() throws IOException {
    server = new TestServer(TestServer.settings());
    server.store.record(Bytes.utf8("a"), Bytes.utf8("value"), 7);
  }

  @AfterAll
  void stop() {
    server.close();
  }

  /** The headers that each sends by itself; a bar ends a line. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "User-Agent: curl/8.5.0|Accept: */*",
        "User-Agent: Wget/1.21.4|Accept: */*|Accept-Encoding: identity|Connection: Keep-Alive",
        "User-Agent: python-requests/2.31.0|Accept-Encoding: gzip, deflate|Accept: */*"
            + "|Connection: keep-alive",
        "User-Agent: Go-http-client/1.1|Accept-Encoding: gzip",
        "User-Agent: Java/17.0.9|Accept: text/html, image/gif, image/jpeg, */*; q=0.2"
            + "|Connection: keep-alive",
        "Connection: Upgrade, HTTP2-Settings|Upgrade: h2c|User-Agent: Java-http-client/17.0.9"
            + "|HTTP2-Settings: AAEAAEAAAAIAAAABAAMAAABkAAQBAAAAAAUAAEAA",
        "connection: keep-alive|accept: */*|accept-language: *|sec-fetch-mode: cors"
            + "|user-agent: node|accept-encoding: gzip, deflate",
      })
  void eachIsServedUnderAnyName(String headers) throws IOException {
    try (RawClient client = server.connect()) {
      for (String host : new String[] {"127.0.0.1:8082", "db1.internal:8082", "store_1"}) {
        String head = "Host: " + host + "|" + headers + "||";
        client.send("GET /get?key=a HTTP/1.1\r\n" + head.replace("|", "\r\n"));
        Response response = client.read().orElseThrow();
        assertThat(response.text()).isEqualTo("value");
        assertThat(response.headers().keySet())
            .containsExactlyInAnyOrder(
                "connection",
                "version",
                "etag",
                "server",
                "content-type",
                "content-length",
                "date",
                "cache-control");
      }
    }
  }

  @Test
  void olderOnesNeedNoHost() throws IOException {
    try (RawClient client = server.connect()) {
      client.send("POST /put?key=b HTTP/1.0\r\nContent-Length: 2\r\n\r\nhi");
      assertThat(client.read().orElseThrow().status()).isEqualTo(200);
      assertThat(client.closed()).isTrue();
    }
    assertThat(server.ask("GET", "/get?key=b").text()).isEqualTo("hi");
  }
}
