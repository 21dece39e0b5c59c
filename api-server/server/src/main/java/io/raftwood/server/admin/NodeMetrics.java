package io.raftwood.server.admin;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Info;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.admin.Alarm;
import io.raftwood.admin.ClusterAdmin;
import io.raftwood.admin.LevelAdmin;
import io.raftwood.admin.StandbyHealth;
import io.raftwood.server.settings.BuildVersion;
import io.raftwood.tls.TlsIdentity;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Node-wide metrics: build, alarms, feature level and certificate expiry. */
public final class NodeMetrics {
  /** Alarm kinds exported even at 0, so that an alert can tell "none" from "unknown". */
  private static final List<String> KINDS =
      List.of(
          "cache",
          "compaction",
          "copy",
          "disk",
          "divergence",
          "down",
          "exception",
          "healing",
          "history",
          "stall",
          "standby",
          "test-faults",
          "time",
          "writes",
          "zone");

  private NodeMetrics() {}

  public static void register(ClusterAdmin admin, PrometheusRegistry registry) {
    register(admin::alarms, registry);
    registerLevel(admin.levels(), registry);
    registerStandbys(admin, registry);
  }

  private static void registerStandbys(ClusterAdmin admin, PrometheusRegistry registry) {
    GaugeWithCallback.builder()
        .name("raftwood_standby")
        .help("1 if this node is a standby.")
        .callback(callback ->
            callback.call(
                admin.clusterMap().filter(map -> map.isStandby(admin.controls().node())).isPresent()
                    ? 1
                    : 0))
        .register(registry);
    GaugeWithCallback.builder()
        .name("raftwood_standby_lag_seconds")
        .help("The age of the oldest write that a standby may lack; +Inf if that is unknown.")
        .labelNames("standby")
        .callback(callback ->
            admin
                .standbys()
                .map(StandbyHealth::lags)
                .orElse(Map.of())
                .forEach((node, lag) ->
                    callback.call(
                        lag.map(known -> known.toMillis() / 1e3).orElse(Double.POSITIVE_INFINITY),
                        node)))
        .register(registry);
  }

  static void register(Supplier<List<Alarm>> alarms, PrometheusRegistry registry) {
    Info.builder()
        .name("raftwood_build_info")
        .help("The build that this node runs.")
        .labelNames("version")
        .register(registry)
        .setLabelValues(BuildVersion.text());
    GaugeWithCallback.builder()
        .name("raftwood_alarms")
        .help("Alarms of /readyz?verbose, by the word before the colon.")
        .labelNames("kind")
        .callback(callback -> count(alarms.get()).forEach((kind, n) -> callback.call(n, kind)))
        .register(registry);
  }

  public static void registerCertificate(TlsIdentity identity, PrometheusRegistry registry) {
    GaugeWithCallback.builder()
        .name("raftwood_certificate_end_timestamp_seconds")
        .help("Earliest expiry time in the node's certificate chains, in seconds since 1970.")
        .callback(callback -> callback.call(identity.expires().getEpochSecond()))
        .register(registry);
  }

  private static void registerLevel(LevelAdmin levels, PrometheusRegistry registry) {
    GaugeWithCallback.builder()
        .name("raftwood_feature_level")
        .help("The cluster's feature level as this node knows it.")
        .callback(callback -> callback.call(levels.level()))
        .register(registry);
    GaugeWithCallback.builder()
        .name("raftwood_feature_level_newest")
        .help("The highest feature level that this node's build supports.")
        .callback(callback -> callback.call(levels.newest()))
        .register(registry);
  }

  private static Map<String, Integer> count(List<Alarm> alarms) {
    Map<String, Integer> kinds = new TreeMap<>();
    KINDS.forEach(kind -> kinds.put(kind, 0));
    alarms.forEach(alarm -> kinds.merge(alarm.name().split(":", 2)[0], 1, Integer::sum));
    return kinds;
  }
}
