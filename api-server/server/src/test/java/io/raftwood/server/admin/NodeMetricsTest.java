package io.raftwood.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.admin.Alarm;
import io.raftwood.server.settings.BuildVersion;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeMetricsTest {
  @Test
  void alarmsAreCountedByKindAndNoneIsZero() throws IOException {
    PrometheusRegistry registry = new PrometheusRegistry();
    List<Alarm> alarms =
        List.of(
            new Alarm("divergence:data-0", "n1 and n2"),
            new Alarm("divergence:data-1", "n1 and n3"));
    NodeMetrics.register(() -> alarms, registry);

    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrometheusTextFormatWriter.create().write(out, registry.scrape());

    assertThat(out.toString(StandardCharsets.UTF_8))
        .contains("raftwood_alarms{kind=\"divergence\"} 2")
        .contains("raftwood_alarms{kind=\"disk\"} 0")
        .contains("raftwood_build_info{version=\"" + BuildVersion.text() + "\"} 1");
  }
}
