package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class TimeEndpointsTest {
  private static final String SILENT = "{\"group\":\"data-1\",\"failure\":\"no leader\"}";

  @Test
  void aGroupHasItsNumbersOrAFailureAndOnlyAPostSteps() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings())) {
      assertThat(json(server.ask("GET", "/admin/time")))
          .isEqualTo(
              "[{\"group\":\"data-0\",\"lagMillis\":90000,\"leadMillis\":0,\"ending\":12,"
                  + "\"endingExact\":true},"
                  + SILENT
                  + "]");
      assertThat(json(server.ask("POST", "/admin/time/step")))
          .isEqualTo("[{\"group\":\"data-0\",\"lagMillis\":90000}," + SILENT + "]");
      assertThat(server.ask("GET", "/admin/time/step").status()).isEqualTo(405);
    }
  }

  private static String json(RawClient.Response response) {
    assertThat(response.status()).isEqualTo(200);
    return JSON.parseArray(new String(response.body(), StandardCharsets.UTF_8)).toString();
  }
}
