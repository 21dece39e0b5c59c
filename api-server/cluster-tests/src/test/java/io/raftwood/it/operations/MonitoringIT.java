package io.raftwood.it.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.fixtures.Checkout;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.NodeFiles;
import io.raftwood.it.ProcessCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** What {@code deploy/monitoring} names is there. */
class MonitoringIT {
  private static final Path MONITORING = Checkout.path("deploy/monitoring");
  private static final Path RUNBOOK = Checkout.path("docs/operations/runbook.md");
  private static final Pattern METRIC = Pattern.compile("\\b(raftwood|jvm|process)_[a-z0-9_]+");
  private static final Pattern ALERT = Pattern.compile("- alert: (\\w+)");
  private static final Pattern SERIES = Pattern.compile("(?m)(?:^|')(\\w+)\\{([^}]*)\\}");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"");
  private static final HttpReply.Header FORM =
      new HttpReply.Header("Content-Type", "application/x-www-form-urlencoded");
  private static final Pattern KNOWN_LAG =
      Pattern.compile("raftwood_standby_lag_seconds\\{standby=\"n2\"} \\d");
  private static final ClusterSpec ONE_NODE = new ClusterSpec(1, 1, Map.of(), Map.of(), false);

  @TempDir Path directory;

  @Test
  void alertsAndDashboardNameOnlyMetricsThatANodeHas() throws Exception {
    String scrape = scrapeOfANodeInUse();
    Set<String> scraped = found(METRIC, 0, scrape);
    // Only a node with a certificate has this one.
    scraped.add("raftwood_certificate_end_timestamp_seconds");

    assertThat(scraped).containsAll(found(METRIC, 0, read("alerts.yml")));
    assertThat(scraped).containsAll(found(METRIC, 0, read("dashboard.json")));
    // What the staged faults are made of is also what a node would show.
    assertThat(labels(scrape)).containsAll(labels(stagedFaults()));
    assertPromtoolAccepts(scrape);
  }

  /** The rules, and the names and types of the metrics. {@code .ci/lint} stages the faults. */
  private void assertPromtoolAccepts(String scrape) throws Exception {
    Path file = Files.writeString(directory.resolve("scrape"), scrape);
    Process check =
        new ProcessBuilder(MONITORING.resolve("check").toString(), file.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(check.waitFor()).as(output).isZero();
    assumeFalse(output.contains("no promtool"), "needs promtool");
  }

  @Test
  void everyAlertHasAnEntryInTheRunbook() throws Exception {
    Set<String> alerts = found(ALERT, 1, read("alerts.yml") + read("alerts-host.yml"));
    Set<String> headings = found(Pattern.compile("(?m)^### (\\w+)$"), 1, Files.readString(RUNBOOK));

    assertThat(alerts).hasSizeGreaterThanOrEqualTo(12);
    assertThat(headings).containsExactlyElementsOf(alerts);
  }

  @Test
  void everyAlertIsStaged() throws Exception {
    Set<String> staged = found(Pattern.compile("alertname: (\\w+)"), 1, stagedFaults());

    assertThat(staged).containsAll(found(ALERT, 1, read("alerts.yml")));
  }

  private String scrapeOfANodeInUse() throws Exception {
    int redisPort = FreePorts.take(1).get(0);
    ClusterSpec spec =
        ONE_NODE
            .with("history.retention", "1h")
            .withEnvironment(0, Map.of("RAFTWOOD_REDIS_PORT", "" + redisPort));
    try (ProcessCluster cluster = ProcessCluster.start(spec, directory);
        Jedis redis = new Jedis("127.0.0.1", redisPort, 30_000);
        HustdbClient client = cluster.client(0, Duration.ofSeconds(30))) {
      redis.set("a", "v");
      // The size of a database without a limit is seldom refreshed.
      new CommandsHere(cluster).run("admin databases limit 2 1GiB --policy allkeys-lru").ok();
      client.request("PUT", "/put?key=a", "v".getBytes(StandardCharsets.UTF_8));
      client.request("POST", "/cache/put?key=a", "v".getBytes(StandardCharsets.UTF_8));
      client.request(
          "POST", "/dt/create", List.of(FORM), "tree_id=t".getBytes(StandardCharsets.UTF_8));
      addStandby(cluster);
      Await.until(
          "the standby's lag is known",
          Cluster.READY_LIMIT,
          () -> KNOWN_LAG.matcher(scrape(client)).find(),
          cluster::logs);
      for (String periodic : List.of("raftwood_database_bytes", "raftwood_history_reach_seconds")) {
        Await.until(periodic, Cluster.READY_LIMIT, () -> scrape(client).contains(periodic + "{"));
      }
      return scrape(client);
    }
  }

  private void addStandby(ProcessCluster cluster) throws IOException {
    int number = cluster.prepareNode(directory);
    NodeFiles standby = cluster.node(number);
    cluster.node(0).writeConfig(cluster.spec(), List.of(cluster.node(0), standby));
    new CommandsHere(cluster)
        .run(
            "admin nodes add %s --standby --http 127.0.0.1:%d --raft 127.0.0.1:%d"
                .formatted(standby.name(), standby.httpPort(), standby.raftPort()))
        .ok();
    cluster.launch(number);
  }

  private static String scrape(HustdbClient client) throws IOException {
    return client.request("GET", "/metrics", new byte[0]).text();
  }

  /** Each metric with each of its labels, but for those that Prometheus adds. */
  private static Set<String> labels(String text) {
    Set<String> labels = new TreeSet<>();
    Matcher series = SERIES.matcher(text);
    while (series.find()) {
      for (String label : found(LABEL, 1, series.group(2))) {
        labels.add(series.group(1) + " " + label);
      }
    }
    labels.removeIf(label -> label.endsWith(" job") || label.endsWith(" instance"));
    return labels;
  }

  private static String stagedFaults() throws Exception {
    return read("alerts-test.yml") + read("alerts-growth-test.yml");
  }

  private static String read(String name) throws Exception {
    return Files.readString(MONITORING.resolve(name));
  }

  private static Set<String> found(Pattern pattern, int part, String text) {
    Set<String> found = new TreeSet<>();
    Matcher matcher = pattern.matcher(text);
    while (matcher.find()) {
      found.add(matcher.group(part));
    }
    return found;
  }
}
