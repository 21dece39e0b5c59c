package io.raftwood.server.samples;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.admin.NodeSample.Traffic;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.HttpMetrics;
import java.util.List;
import org.junit.jupiter.api.Test;

class RegistryReaderTest {
  private static final long MILLI = 1_000_000;

  private long nanos;
  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final HttpMetrics http = new HttpMetrics(registry);
  private final RegistryReader reader = new RegistryReader(registry, () -> nanos);

  @Test
  void aSampleHasTheRequestsSinceThePreviousOne() {
    http.responded("put", Outcome.OK, MILLI);
    assertThat(reader.traffic().http()).isEqualTo(1);

    http.responded("get", Outcome.OK, MILLI / 10);
    http.responded("get", Outcome.NOT_FOUND, MILLI / 3);
    http.responded("put", Outcome.MISSING_PARAMETER, 40 * MILLI);
    http.responded("put", Outcome.NO_QUORUM, 10_000 * MILLI);
    nanos += 5_200 * MILLI;
    assertThat(reader.traffic())
        .isEqualTo(new Traffic(5_200, 4, 0, 1, 1, List.of(1L, 1L, 0L, 0L, 0L, 0L, 1L, 0L, 0L, 1L)));
  }

  @Test
  void monitoringIsNoTraffic() {
    for (String operation : List.of("console", "health", "metrics/history", "admin/status")) {
      http.responded(operation, Outcome.NOT_READY, MILLI);
    }
    Traffic traffic = reader.traffic();
    assertThat(traffic.http() + traffic.failed()).isZero();
    assertThat(traffic.latencies()).containsOnly(0L);
  }

  @Test
  void aGaugeThatANodeLacksIsZero() {
    http.gauge("raftwood_http_connections", "Open connections.", () -> 7);
    assertThat(reader.gauge("raftwood_http_connections")).isEqualTo(7);
    assertThat(reader.gauge("raftwood_redis_connections")).isZero();
  }
}
