package io.raftwood.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.MetricFamilyDescriptor;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.raftwood.fixtures.Checkout;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.fixtures.GeneratedPage;
import io.raftwood.fixtures.TestCertificates;
import io.raftwood.server.config.ConfigLoader;
import io.raftwood.server.config.LoadedConfig;
import io.raftwood.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.util.introspection.FieldSupport;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Generates the reference of metrics from the registry of a node that has all features on. */
class MetricsPageTest {
  private static final String HEAD =
      """
      # Metrics

      `MetricsPageTest` generates this page from the code. Do not edit it by hand.

      What a node exports at `/metrics`, besides `jvm_*` and `process_*` of Prometheus' Java client. Some metrics
      exist only with a Redis port, history or a certificate. One with labels appears once it has a value.
      [Monitoring](../operations/monitoring.md#metrics) says how to combine those of several nodes.

      | metric | type | labels | meaning |
      |---|---|---|---|
      """;

  private static final Pattern NAME_IN_SOURCE = Pattern.compile("\"(raftwood_[a-z0-9_]+)\"");

  /** The table's rows, by metric. */
  private static final SortedMap<String, String> ROWS = new TreeMap<>();

  @BeforeAll
  static void askANode(@TempDir Path directory) throws IOException {
    EmbeddedNode node = new EmbeddedNode(allFeatures(directory));
    try {
      node.awaitJoined();
      PrometheusRegistry registry = node.registry();
      Map<String, Set<String>> declared = declaredLabels(registry);
      for (MetricSnapshot metric : registry.scrape(name -> name.startsWith("raftwood_"))) {
        add(metric, declared.getOrDefault(metric.getMetadata().getPrometheusName(), Set.of()));
      }
    } finally {
      node.close();
    }
  }

  @Test
  void thePageIsCurrent() throws IOException {
    GeneratedPage.assertCurrent("docs/reference/metrics.md", HEAD + String.join("", ROWS.values()));
  }

  /** If this fails, {@link #allFeatures} lacks the setting that a new metric needs. */
  @Test
  void theNodeHasEveryMetricThatTheSourcesName() throws IOException {
    Set<String> named = new TreeSet<>();
    try (Stream<Path> files = Files.walk(Checkout.path("api-server/server/src/main/java"))) {
      for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
        String source = Files.readString(file);
        if (source.contains("import io.prometheus.")) {
          NAME_IN_SOURCE.matcher(source).results().forEach(name -> named.add(name.group(1)));
        }
      }
    }
    // Some are prefixes.
    assertThat(named)
        .isNotEmpty()
        .allMatch(name -> ROWS.keySet().stream().anyMatch(metric -> metric.startsWith(name)));
  }

  private static LoadedConfig allFeatures(Path directory) {
    List<Integer> ports = FreePorts.take(4);
    TlsFiles tls = TestCertificates.node("n1");
    return ConfigLoader.load(
        Optional.empty(),
        Map.of(),
        List.of(
            "node.data-dir=" + directory.resolve("data"),
            "node.warm-up=0",
            "http.port=" + ports.get(0),
            "raft.port=" + ports.get(1),
            "redis.port=" + ports.get(2),
            "redis.sentinel-port=" + ports.get(3),
            "cache.directory=" + directory.resolve("cache"),
            "cache.allow-disk=true",
            "history.retention=1h",
            "tls.ca=" + tls.ca(),
            "tls.certificate=" + tls.certificate(),
            "tls.key=" + tls.key()));
  }

  /** A metric without a value shows no labels in a scrape, and the registry lists no collectors. */
  private static Map<String, Set<String>> declaredLabels(PrometheusRegistry registry) {
    List<MetricFamilyDescriptor> families = new ArrayList<>();
    for (Object one : field(registry, "collectors")) {
      families.add(((Collector) one).getMetricFamilyDescriptor());
    }
    for (Object several : field(registry, "multiCollectors")) {
      families.addAll(((MultiCollector) several).getMetricFamilyDescriptors());
    }
    return families.stream()
        .filter(Objects::nonNull)
        .collect(
            Collectors.toMap(
                MetricFamilyDescriptor::getPrometheusName, MetricFamilyDescriptor::getLabelNames));
  }

  private static Iterable<?> field(PrometheusRegistry registry, String name) {
    return FieldSupport.extraction().fieldValue(name, Iterable.class, registry);
  }

  private static void add(MetricSnapshot metric, Set<String> declaredLabels) {
    Set<String> labels = new TreeSet<>(declaredLabels);
    metric
        .getDataPoints()
        .forEach(point -> point.getLabels().forEach(label -> labels.add(label.getName())));
    String suffix =
        metric instanceof CounterSnapshot
            ? "_total"
            : metric instanceof InfoSnapshot ? "_info" : "";
    String name = metric.getMetadata().getPrometheusName() + suffix;
    String type = metric.getClass().getSimpleName().replace("Snapshot", "");
    assertThat(metric.getMetadata().getHelp()).as("the help of " + name).isNotBlank();
    ROWS.put(
        name,
        "| `%s` | %s | %s | %s |\n"
            .formatted(
                name,
                type.toLowerCase(Locale.ROOT),
                labels.isEmpty() ? "" : "`" + String.join("`, `", labels) + "`",
                metric.getMetadata().getHelp()));
  }
}
