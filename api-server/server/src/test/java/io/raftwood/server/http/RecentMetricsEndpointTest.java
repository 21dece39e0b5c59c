package io.raftwood.server.http;

import static io.raftwood.server.samples.Samples.elected;
import static io.raftwood.server.samples.Samples.follower;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a node tells of the cluster from the samples that it has. */
class RecentMetricsEndpointTest {
  private final TestServer server;

  RecentMetricsEndpointTest() throws IOException {
    server = new TestServer(TestServer.settings());
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private JSONObject history(String query) throws IOException {
    return JSON.parseObject(server.ask("GET", "/metrics/history" + query).text());
  }

  @Test
  void nodesAreAddedUpAndWhatIsUnknownIsNull() throws IOException {
    server.admin.samples().addAll(List.of(elected("n1", 100, 1), follower("n2", 100)));
    server.admin.samples().addAll(List.of(follower("n2", 105), elected("n2", 115, 2)));
    assertThat(server.ask("GET", "/metrics/history").text())
        .isEqualToIgnoringWhitespace(
            """
            {"start":100,"step":5,
             "httpPerSecond":[200.0,100.0,null,100.0],"redisPerSecond":[400.0,200.0,null,200.0],
             "failedPerSecond":[2.0,1.0,null,1.0],"rejectedPerSecond":[4.0,2.0,null,2.0],
             "p50Millis":[0.6667,0.6667,null,0.6667],"p99Millis":[92.5,92.5,null,92.5],
             "keys":[42,null,null,42],
             "httpConnections":[2,1,null,1],"redisConnections":[4,2,null,2],
             "lagEntries":{"n1":[0,null,null,null],"n2":[3,3,null,0]},
             "dataBytes":{"n1":[1000,null,null,null],"n2":[900,900,null,1000]},
             "elections":[{"time":99,"group":"data-0","term":1,"leader":"n1"},
                          {"time":114,"group":"data-0","term":2,"leader":"n2"}]}
            """);
  }

  @Test
  void aFullHourHasCoarserStepsAndStaysSmall() throws IOException {
    for (long second = 10_005; second <= 13_600; second += 5) {
      server.admin.samples().add(elected("n1", second, second));
      server.admin.samples().addAll(List.of(follower("n2", second), follower("n3", second)));
    }
    JSONObject hour = history("");
    assertThat(hour.getIntValue("step")).isEqualTo(15);
    assertThat(hour.getList("httpPerSecond", Double.class)).hasSize(241).containsOnly(300.0);
    assertThat(hour.getList("redisConnections", Long.class)).containsOnly(6L);
    assertThat(hour.toString().length()).isLessThan(35_000);

    JSONObject minute = history("?seconds=60");
    assertThat(minute.getIntValue("start")).isEqualTo(13_545);
    assertThat(minute.getJSONArray("keys")).hasSize(12);
    assertThat(history("?seconds=1").getJSONArray("keys")).hasSize(1);
  }

  @Test
  void aNodeThatHasJustStartedHasEmptySeries() throws IOException {
    assertThat(history("").getJSONArray("keys")).isEmpty();
  }

  @Test
  void aRangeOutsideTheHourIsRejected() throws IOException {
    for (String seconds : List.of("0", "-1", "3601", "9223372036854775808", "1h")) {
      assertThat(server.ask("GET", "/metrics/history?seconds=" + seconds).header("Error"))
          .isEqualTo("malformed-parameter:seconds");
    }
  }

  @Test
  void theStatusHasTheCertificateThatANodeLastSampled() throws IOException {
    server.admin.samples().add(elected("n1", 100, 1));
    assertThat(server.ask("GET", "/admin/status").text())
        .contains("certificateExpires", "2030-03-17T17:46:40Z")
        .doesNotContain("certificateEnds");
  }
}
