package io.raftwood.server.cache;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.bytes.Bytes;
import io.raftwood.cache.CacheQuery;
import io.raftwood.cache.CacheQueryCodec;
import io.raftwood.cache.CacheResult;
import io.raftwood.cache.CacheResultCodec;
import io.raftwood.cache.machine.CacheActivity;
import io.raftwood.cluster.CacheGroup;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.QueryResult;
import io.raftwood.raft.RaftGroup;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.server.replica.ReplicaHost;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/** Metrics of the cache's replicas on this node, sampled at the scrape. */
public final class CacheMetrics {
  private static final Query FIGURES =
      new Query(Family.CACHE.id(), CacheQueryCodec.encode(new CacheQuery.Stats()));
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  private final ReplicaHost replicas;
  private final ClusterDirectory cluster;
  private final CacheActivity activity;

  public CacheMetrics(ReplicaHost replicas, ClusterDirectory cluster, CacheActivity activity) {
    this.replicas = replicas;
    this.cluster = cluster;
    this.activity = activity;
  }

  public void register(PrometheusRegistry registry) {
    figure(
        registry, "bytes", "Bytes counted against the cache's budget.", CacheResult.Stats::bytes);
    figure(registry, "budget_bytes", "The budget of hustdb's cache.", CacheResult.Stats::budget);
    figure(registry, "records", "Keys and fields of hashes.", CacheResult.Stats::records);
    figure(registry, "evicted", "Records evicted in this epoch.", CacheResult.Stats::evicted);
    figure(
        registry,
        "expired",
        "Keys and hashes that expired in this epoch.",
        CacheResult.Stats::expired);
    GaugeWithCallback.builder()
        .name("raftwood_cache_epoch")
        .help("How often the cache has started empty; above 1 its content was lost.")
        .labelNames("group")
        .callback(callback ->
            cluster.map().stream()
                .map(ClusterMap::cache)
                .flatMap(cache -> cache.groups().stream())
                .forEach(group -> callback.call(group.epoch(), group.base())))
        .register(registry);
    counter(registry, "hits", "Cache hits served by this node.", activity::hits);
    counter(registry, "misses", "Cache misses served by this node.", activity::misses);
  }

  private void figure(
      PrometheusRegistry registry,
      String name,
      String help,
      ToLongFunction<CacheResult.Stats> value) {
    GaugeWithCallback.builder()
        .name("raftwood_cache_" + name)
        .help(help)
        .labelNames("group")
        .callback(callback ->
            cluster.map().stream()
                .map(ClusterMap::cache)
                .flatMap(cache -> cache.groups().stream())
                .forEach(group ->
                    figures(group)
                        .ifPresent(now -> callback.call(value.applyAsLong(now), group.base()))))
        .register(registry);
  }

  private static void counter(
      PrometheusRegistry registry, String name, String help, LongSupplier value) {
    CounterWithCallback.builder()
        .name("raftwood_cache_" + name + "_total")
        .help(help)
        .callback(callback -> callback.call(value.getAsLong()))
        .register(registry);
  }

  /** Does not wait: a local read either completes at once or is skipped. */
  private Optional<CacheResult.Stats> figures(CacheGroup group) {
    Optional<RaftGroup> here = replicas.find(group.name());
    return here.flatMap(replica ->
            now(
                replica.query(
                    FIGURES, ReadConsistency.LOCAL, Deadline.after(PATIENCE), Runnable::run)))
        .map(CacheResultCodec::decode)
        .map(CacheResult.Stats.class::cast);
  }

  private static Optional<Bytes> now(CompletableFuture<QueryResult> asked) {
    boolean replied = asked.isDone() && !asked.isCompletedExceptionally();
    return replied ? Optional.of(asked.join().result()) : Optional.empty();
  }
}
