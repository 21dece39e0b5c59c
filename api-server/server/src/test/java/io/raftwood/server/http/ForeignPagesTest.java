package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.http.RawClient.Response;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests as browsers and programs send them, to a node that knows one name. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ForeignPagesTest {
  private static final String OWN = "Sec-Fetch-Site: same-origin";
  private static final String TYPED = "Sec-Fetch-Site: none";
  private static final String LANGUAGE = "Accept-Language: en-US,en;q=0.9";
  private static final String REFUSED = "403 foreign-page";

  private TestServer server;

  @BeforeAll
  void start() throws IOException {
    AccessSettings access =
        new AccessSettings(
            false, 1_000, Optional.empty(), Set.of("KV.example", "127.0.0.1"), Optional.empty());
    server = new TestServer(TestServer.settings().with(access));
    server.store.record(Bytes.utf8("a"), Bytes.utf8("value"), 7);
  }

  @AfterAll
  void stop() {
    server.close();
  }

  /** Status and error of an answer; the connection must stay usable. */
  private String ask(String method, String target, String host, String... headers)
      throws IOException {
    String more = headers.length == 0 ? "" : String.join("\r\n", headers) + "\r\n";
    try (RawClient client = server.connect()) {
      client.send(method + " " + target + " HTTP/1.1\r\nHost: " + host + "\r\n" + more + "\r\n");
      Response response = client.read(method.equals("HEAD")).orElseThrow();
      assertThat(client.ask("GET", "/get?key=a").text()).isEqualTo("value");
      return (response.status() + " " + response.header("Error")).strip();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/del?key=a",
        "/put?key=a&val=evil",
        "/get?key=a",
        "/hdel?tb=t&key=a",
        "/batch",
        "/cache/put?key=a&val=1",
        "/dt/put?tree=t&key=a&val=1",
        "/scan",
        "/stat_all",
        "/set_table",
        "/version",
        "/livez",
        "/readyz",
        "/metrics",
        "/admin/status",
        "/admin/nodes/drain?node=n1",
        "/nosuch",
        "/"
      })
  void otherSitesReachNothing(String target) throws IOException {
    for (String site : List.of("cross-site", "same-site", "new-word")) {
      for (String method : List.of("GET", "POST", "OPTIONS", "HEAD")) {
        String response = ask(method, target, "127.0.0.1:8082", "sec-fetch-site:" + site);
        assertThat(response).isEqualTo(REFUSED);
      }
    }
    assertThat(ask("GET", target, "evil.example", OWN)).isEqualTo("403 unknown-host:evil.example");
  }

  @Test
  void bodyOfForeignPageIsReadAndDropped() throws IOException {
    String body = "Content-Length: 4\r\nSec-Fetch-Site: cross-site\r\nOrigin: http://evil.example";
    try (RawClient client = server.connect()) {
      client.send(RawClient.head("POST", "/put?key=a", body) + "evil");
      assertThat(client.read().orElseThrow().status()).isEqualTo(403);
      assertThat(client.ask("GET", "/get?key=a").text()).isEqualTo("value");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "127.0.0.1:8082",
        "10.1.2.3",
        "[::1]:8082",
        "localhost:8082",
        "LOCALHOST.",
        "kv.example:8082",
        "KV.Example."
      })
  void browsersAreServedUnderAddressesAndKnownNames(String host) throws IOException {
    for (String mark : List.of(OWN, TYPED, LANGUAGE, "Origin: http://" + host)) {
      assertThat(ask("GET", "/get?key=a", host, mark)).as(mark).isEqualTo("200");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"evil.example:8082", "127.0.0.1.evil.example", "kv.example.evil", "1a", ""})
  void pageWhoseNameLeadsHereReadsNothing(String host) throws IOException {
    String name = host.isEmpty() ? "none" : host.replaceAll(":.*", "");
    // To a name over plain HTTP browsers send no Sec-Fetch-Site, and with a GET no Origin. The
    // page can empty Accept-Language and add headers, but cannot take any away.
    for (String mark :
        List.of(
            OWN,
            TYPED,
            LANGUAGE,
            "Accept-Language:",
            "Accept-Language: *\r\nX-Forwarded-For: 10.0.0.9",
            "Origin: http://" + host)) {
      assertThat(ask("GET", "/get?key=a", host, mark))
          .as(mark)
          .isEqualTo("403 unknown-host:" + name);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1:8082, http://127.0.0.1:3000",
    "127.0.0.1:8082, http://localhost:8082",
    "localhost:8082, http://evil.example",
    "localhost:8082, null",
    "kv.example, http://evil.example"
  })
  void originOfAnotherSiteIsEnough(String host, String origin) throws IOException {
    assertThat(ask("POST", "/del?key=a", host, "Origin: " + origin)).isEqualTo(REFUSED);
  }

  @Test
  void proxyMayPutAnotherNameIntoHost() throws IOException {
    assertThat(ask("POST", "/get?key=a", "127.0.0.1:8082", "Origin: https://kv.example"))
        .isEqualTo("200");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "User-Agent: curl/8.0",
        "User-Agent: node\r\nAccept-Language: *\r\nSec-Fetch-Mode: cors",
        "User-Agent: Mozilla/5.0\r\nReferer: http://evil.example/"
      })
  void programsMayUseAnyName(String headers) throws IOException {
    assertThat(ask("GET", "/get?key=a", "whatever:1", headers)).isEqualTo("200");
  }
}
