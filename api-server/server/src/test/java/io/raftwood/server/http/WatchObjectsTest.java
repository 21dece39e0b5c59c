package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code /watch?kind=object} over HTTP. */
class WatchObjectsTest {
  @Test
  void itTellsEventsAndResumesAtACursor() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings());
        WatchClient client = new WatchClient(server, "/watch?kind=object&db=0&prefix=user:");
        WatchClient usual = new WatchClient(server, "/watch")) {
      assertThat(client.next().getString("op")).isEqualTo("progress");
      assertThat(usual.next().getString("op")).isEqualTo("progress");
      server.changes.put("other", Bytes.of(1));
      server.changes.put("user:1", Bytes.of(1));
      server.changes.delete("user:1");
      JSONObject first = client.next();
      assertThat(first.getString("op")).isEqualTo("put");
      assertThat(first.getString("event")).isEqualTo("set");
      String second = client.line();
      assertThat(second)
          .startsWith(
              "{\"op\":\"del\",\"kind\":\"object\",\"key\":\"dXNlcjox\",\"type\":\"string\","
                  + "\"event\":\"del\",\"why\":\"deleted\",\"db\":0,\"cursor\":\"");
      String resumed = "/watch?kind=object&db=0&prefix=user:&from=" + first.getString("cursor");
      try (WatchClient again = new WatchClient(server, resumed)) {
        assertThat(again.next().getString("event")).isEqualTo("del");
      }
      assertThat(List.of(usual.next(), usual.next(), usual.next()))
          .extracting(line -> line.getString("kind"))
          .containsOnly("key");
    }
  }

  @Test
  void badInputIsRefused() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings());
        WatchClient usual = new WatchClient(server, "/watch")) {
      String ofRecords = "from=" + usual.next().getString("cursor");
      for (String bad :
          List.of("db=16", "db=-1", "db=x", "database=1", "tb=t", "from=start", ofRecords)) {
        try (WatchClient refused = new WatchClient(server, "/watch?kind=object&" + bad)) {
          assertThat(refused.header("Error"))
              .isEqualTo("malformed-parameter:" + bad.substring(0, bad.indexOf('=')));
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "/watch, db=1",
    "/db/2/watch, db=1",
    "/db/2/watch, kind=object&db=1",
    "/db/0/watch, kind=object&db=1"
  })
  void anotherDatabaseIsRefusedInTheQueryAndInAForm(String path, String parameters)
      throws IOException {
    byte[] form = parameters.getBytes(StandardCharsets.UTF_8);
    try (TestServer server = new TestServer(TestServer.settings());
        RawClient client = server.connect()) {
      assertThat(server.ask("GET", path + "?" + parameters).header("Error"))
          .startsWith("wrong-database:");
      String type = "Content-Type: application/x-www-form-urlencoded";
      client.send(
          RawClient.head("POST", path, type, "Content-Length: " + form.length) + parameters);
      assertThat(client.read(false).orElseThrow().header("Error")).startsWith("wrong-database:");
    }
  }
}
