package io.raftwood.server.growth;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.growth.GrowthPath;
import io.raftwood.cluster.growth.NodeUsage;
import io.raftwood.membership.meta.ClusterDirectory;
import java.util.function.BooleanSupplier;
import java.util.function.ToDoubleFunction;

/** Metrics of splits and growth; sampled at the scrape. */
public record GrowthMetrics(ClusterDirectory cluster, LocalUsage local, BooleanSupplier blocked) {
  public void register(PrometheusRegistry registry) {
    gauge("data_groups", "Number of data groups.", map -> map.dataGroups().size())
        .register(registry);
    gauge(
            "growth_steps",
            "Splits and moves that growth has ahead.",
            map -> GrowthPath.of(map).steps().size())
        .register(registry);
    gauge(
            "growth_blocked",
            "1 on the leader of meta while growth cannot go on.",
            map -> blocked.getAsBoolean() ? 1 : 0)
        .register(registry);
    gauge(
            "split_stage",
            "The split under way: 0 none, 1 preparing, 2 cloning.",
            map -> map.sharding().pending().map(split -> split.stage().ordinal() + 1).orElse(0))
        .register(registry);
    gauge(
            "trimming_replicas",
            "Replicas on this node that still hold rows of slots that they have lost.",
            map ->
                local.usage().replicas().stream()
                    .filter(replica -> replica.state() == NodeUsage.State.TRIMMING)
                    .count())
        .register(registry);
  }

  private GaugeWithCallback.Builder gauge(
      String name, String help, ToDoubleFunction<ClusterMap> value) {
    return GaugeWithCallback.builder()
        .name("raftwood_" + name)
        .help(help)
        .callback(
            callback -> cluster.map().ifPresent(map -> callback.call(value.applyAsDouble(map))));
  }
}
