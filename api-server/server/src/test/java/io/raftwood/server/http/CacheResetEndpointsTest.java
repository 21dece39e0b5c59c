package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.admin.HealthCheck;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class CacheResetEndpointsTest {
  @Test
  void aWaivedCacheKeepsNoNodeFromBeingReadyButDataStillDoes() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings())) {
      for (String name : List.of("cache", "raft-leader:cache-0-e3", "voter:cache-0-e3")) {
        server.admin.cache().checks.add(new HealthCheck(name, false, ""));
      }
      assertThat(server.ask("GET", "/admin/cache").text()).isEqualTo("{\"epoch\":3}\n");
      assertThat(server.ask("POST", "/admin/cache/reset").header("Error")).contains("epoch");
      assertThat(server.ask("POST", "/admin/cache/reset?epoch=4").status()).isEqualTo(409);
      assertThat(server.ask("GET", "/readyz").status()).isEqualTo(503);

      assertThat(server.ask("POST", "/admin/cache/reset?epoch=3").text()).contains("true");

      assertThat(server.ask("GET", "/readyz?voter").status()).isEqualTo(200);
      server.admin.ready(false);
      assertThat(server.ask("GET", "/readyz").status()).isEqualTo(503);
    }
  }
}
