package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LevelEndpointsTest {
  private final TestServer server;

  LevelEndpointsTest() throws IOException {
    server = new TestServer(TestServer.settings());
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void whoHoldsTheLevelBackIsNamedAndItIsNotRaised() throws IOException {
    server.admin.holdLevelBack("its build knows no feature levels: upgrade it");
    JSONObject report = json("GET", "/admin/level");
    assertThat(report.getIntValue("level")).isEqualTo(1);
    assertThat(report.getIntValue("newest")).isEqualTo(2);
    assertThat(report.getJSONArray("nodes").toString())
        .isEqualTo(
            "[{\"name\":\"n1\",\"newest\":2},{\"name\":\"n2\",\"newest\":0,"
                + "\"obstacle\":\"its build knows no feature levels: upgrade it\"}]");
    RawClient.Response refused = server.ask("POST", "/admin/level/raise");
    assertThat(refused.status()).isEqualTo(409);
    assertThat(refused.header("Error"))
        .isEqualTo("change-refused:n2: its build knows no feature levels: upgrade it");
    assertThat(json("GET", "/admin/status").getIntValue("featureLevel")).isEqualTo(1);
  }

  @Test
  void theLevelIsRaised() throws IOException {
    assertThat(json("POST", "/admin/level/raise").getIntValue("level")).isEqualTo(2);
    JSONObject status = json("GET", "/admin/status");
    assertThat(status.getIntValue("featureLevel")).isEqualTo(2);
    assertThat(status.getJSONObject("moves").getDoubleValue("data-0")).isEqualTo(0.425);
    assertThat(server.ask("GET", "/admin/level/raise").status()).isEqualTo(405);
  }

  private JSONObject json(String method, String path) throws IOException {
    RawClient.Response response = server.ask(method, path);
    assertThat(response.status()).isEqualTo(200);
    return JSON.parseObject(new String(response.body(), StandardCharsets.UTF_8));
  }
}
