package io.raftwood.server.eviction;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.concurrent.Daemons;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.machine.DatabaseSize;
import io.raftwood.kv.redis.DatabaseLimit;
import io.raftwood.kv.size.Holdings;
import io.raftwood.raft.Deadline;
import io.raftwood.redis.eviction.EvictionHost;
import io.raftwood.storage.StorageSnapshot;
import io.raftwood.storage.TabletClosedException;
import io.raftwood.tree.structure.TreeInventory;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntToLongFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * The size, limit, evictions and refusals of each database. A scrape reads no rows. Thread-safe.
 */
public final class LimitMetrics {
  private static final Duration REFRESH = Duration.ofSeconds(30);

  private final NodeEviction node;
  private final AtomicBoolean refreshing = new AtomicBoolean();

  /** By group. Databases without a limit are measured only while somebody scrapes. */
  private volatile Map<String, List<DatabaseSize>> sizes = Map.of();

  private volatile Map<String, List<Holdings>> holdings = Map.of();
  private volatile Deadline due = Deadline.after(Duration.ZERO);

  public LimitMetrics(NodeEviction node) {
    this.node = node;
  }

  public void register(PrometheusRegistry registry) {
    GaugeWithCallback.builder()
        .name("raftwood_database_bytes")
        .help("Bytes of a database's names and values, in the groups that this node leads.")
        .labelNames("group", "database")
        .callback(this::reportSizes)
        .register(registry);
    registerHoldings(
        registry,
        "raftwood_database_table_records",
        "Records in a database's tables, in the groups that this node leads.",
        held -> held.tables().items());
    registerHoldings(
        registry,
        "raftwood_database_table_bytes",
        "Bytes of a database's tables, from each leader; partly estimated in database 0.",
        held -> held.tables().bytes());
    registerHoldings(
        registry,
        "raftwood_database_trees",
        "A database's trees, in the groups that this node leads.",
        held -> held.trees().count());
    registerHoldings(
        registry,
        "raftwood_database_tree_bytes",
        "Bytes of a database's trees, from each leader; estimated in database 0.",
        held -> held.trees().bytes());
    GaugeWithCallback.builder()
        .name("raftwood_database_limit_bytes")
        .help("The size limit of a database; 0 if it has none.")
        .labelNames("database", "policy")
        .callback(callback ->
            shown()
                .forEach(database -> {
                  DatabaseLimit limit = node.gate().limitOf(database);
                  callback.call(
                      (double) limit.bytes(), Integer.toString(database), limit.policy().token());
                }))
        .register(registry);
    registerCounter(
        registry,
        "raftwood_database_evicted_keys_total",
        "Keys that this node has evicted as a leader.",
        node.evictor()::evicted);
    registerCounter(
        registry,
        "raftwood_database_refused_writes_total",
        "Writes that this node has refused at a database's limit.",
        node.gate()::refusedWrites);
  }

  private void registerHoldings(
      PrometheusRegistry registry, String name, String help, ToLongFunction<Holdings> figure) {
    GaugeWithCallback.builder()
        .name(name)
        .help(help)
        .labelNames("group", "database")
        .callback(callback -> {
          for (EvictionHost.Group group : led()) {
            List<Holdings> all = holdings.getOrDefault(group.name(), List.of());
            for (int database = 0; database < all.size(); database++) {
              if (database == 0 || !all.get(database).equals(Holdings.NONE)) {
                double value = (double) figure.applyAsLong(all.get(database));
                callback.call(value, group.name(), Integer.toString(database));
              }
            }
          }
        })
        .register(registry);
  }

  private void registerCounter(
      PrometheusRegistry registry, String name, String help, IntToLongFunction count) {
    CounterWithCallback.builder()
        .name(name)
        .help(help)
        .labelNames("database")
        .callback(callback ->
            shown()
                .forEach(database ->
                    callback.call(
                        (double) count.applyAsLong(database), Integer.toString(database))))
        .register(registry);
  }

  private IntStream shown() {
    return IntStream.range(0, KvLimits.DATABASES)
        .filter(database ->
            database == 0
                || node.gate().limitOf(database).isSet()
                || node.evictor().evicted(database) > 0
                || node.gate().refusedWrites(database) > 0);
  }

  private List<EvictionHost.Group> led() {
    return node.groups().stream()
        .filter(group -> group.replica().filter(EvictionHost.Replica::leads).isPresent())
        .toList();
  }

  private void reportSizes(GaugeWithCallback.Callback callback) {
    if (due.passed() && refreshing.compareAndSet(false, true)) {
      Daemons.start("database-sizes", this::refresh);
    }
    for (EvictionHost.Group group : led()) {
      Map<Integer, Long> bytes = new TreeMap<>();
      sizes
          .getOrDefault(group.name(), List.of())
          .forEach(size -> bytes.put(size.database(), size.bytes()));
      shown()
          .forEach(database ->
              node.evictor()
                  .board()
                  .bytes(database, group.name())
                  .ifPresent(running -> bytes.put(database, running)));
      bytes.forEach(
          (database, size) -> callback.call(size.doubleValue(), group.name(), database.toString()));
    }
  }

  private void refresh() {
    try {
      Map<String, List<DatabaseSize>> measured = new HashMap<>();
      Map<String, List<Holdings>> held = new HashMap<>();
      for (EvictionHost.Group group : led()) {
        EvictionHost.Replica replica = group.replica().orElseThrow();
        measured.put(group.name(), DatabaseSize.of(replica.rows(), replica.ownership()));
        // A tree that is dropped during the walk would lack its rows.
        try (StorageSnapshot moment = replica.rows().moment()) {
          held.put(group.name(), Holdings.of(moment, replica.ownership(), new TreeInventory()));
        }
      }
      sizes = measured;
      holdings = held;
    } catch (TabletClosedException e) {
      // A replica has stopped; the next refresh goes without it.
    } finally {
      due = Deadline.after(REFRESH);
      refreshing.set(false);
    }
  }
}
