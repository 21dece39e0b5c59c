package io.raftwood.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.kv.redis.ExpiryCounts;
import io.raftwood.storage.DiskReads;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KeyspaceMetricsTest {
  @Test
  void aScrapeSamplesOnceForAllGaugesAndNotForOtherMetrics() {
    InMemoryRedis redis = new InMemoryRedis();
    redis.call("MSET", "a", "1", "b", "2");
    PrometheusRegistry registry = new PrometheusRegistry();
    new KeyspaceMetrics(() -> Map.of("data-0", redis.tablet()), DiskReads.INLINE)
        .register(registry, new ExpiryCounts());
    long before = redis.tablet().bytesRead();
    GaugeSnapshot keys = (GaugeSnapshot) registry.scrape("raftwood_database_keys"::equals).get(0);
    long once = redis.tablet().bytesRead() - before;
    assertThat(keys.getDataPoints()).extracting(point -> point.getValue()).containsExactly(2.0);
    assertThat(registry.scrape()).hasSize(3);
    assertThat(registry.scrape("other"::equals)).isEmpty();
    assertThat(redis.tablet().bytesRead() - before).isPositive().isEqualTo(2 * once);
  }
}
