package io.raftwood.server.http;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.admin.ClusterAdmin;
import io.raftwood.kv.KvLimits;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.client.access.PasswordWork;
import io.raftwood.server.client.port.SharedContext;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.client.settings.HttpSettings;
import io.raftwood.server.http.admin.AdminHandler;
import io.raftwood.server.http.admin.BackupHandler;
import io.raftwood.server.http.admin.BackupStatusHandler;
import io.raftwood.server.http.admin.CacheResetHandler;
import io.raftwood.server.http.admin.CertificateHandler;
import io.raftwood.server.http.admin.ChangeHandler;
import io.raftwood.server.http.admin.DatabasesHandler;
import io.raftwood.server.http.admin.GrowthHandler;
import io.raftwood.server.http.admin.GuardHandler;
import io.raftwood.server.http.admin.HashTagsHandler;
import io.raftwood.server.http.admin.HealingHandler;
import io.raftwood.server.http.admin.HealthHandler;
import io.raftwood.server.http.admin.ImportKeysHandler;
import io.raftwood.server.http.admin.JsonSwitchHandler;
import io.raftwood.server.http.admin.LevelHandler;
import io.raftwood.server.http.admin.NodeControlHandler;
import io.raftwood.server.http.admin.PlacementHandler;
import io.raftwood.server.http.admin.RecentMetricsHandler;
import io.raftwood.server.http.admin.RestoreHandler;
import io.raftwood.server.http.admin.ServiceHandler;
import io.raftwood.server.http.admin.SlotTableHandler;
import io.raftwood.server.http.admin.SlowLogHandler;
import io.raftwood.server.http.admin.TimeHandler;
import io.raftwood.server.http.admin.UserBackupHandler;
import io.raftwood.server.http.admin.UserHandler;
import io.raftwood.server.http.admin.WhoAmIHandler;
import io.raftwood.server.http.batch.BatchHandler;
import io.raftwood.server.http.batch.TransactionHandler;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.DatabaseRoutes;
import io.raftwood.server.http.call.HttpMetrics;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.OutcomeTable;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.http.console.ConsoleFiles;
import io.raftwood.server.http.hustdb.CacheHandler;
import io.raftwood.server.http.hustdb.CacheRequests;
import io.raftwood.server.http.hustdb.CacheService;
import io.raftwood.server.http.hustdb.CompareHandler;
import io.raftwood.server.http.hustdb.ExpiryHandler;
import io.raftwood.server.http.hustdb.FlushHandler;
import io.raftwood.server.http.hustdb.HashHandler;
import io.raftwood.server.http.hustdb.InfoHandler;
import io.raftwood.server.http.hustdb.KvHandler;
import io.raftwood.server.http.hustdb.PeerHandler;
import io.raftwood.server.http.hustdb.RangeDeleteHandler;
import io.raftwood.server.http.hustdb.RangeHandler;
import io.raftwood.server.http.hustdb.RecordRequests;
import io.raftwood.server.http.hustdb.ScanHandler;
import io.raftwood.server.http.hustdb.ScoreRangeHandler;
import io.raftwood.server.http.hustdb.SetHandler;
import io.raftwood.server.http.hustdb.SortedSetHandler;
import io.raftwood.server.http.hustdb.SyncHandler;
import io.raftwood.server.http.redis.RedisKeysHandler;
import io.raftwood.server.http.top.SizeScans;
import io.raftwood.server.http.top.TopHandler;
import io.raftwood.server.http.tree.TreeExtensionHandler;
import io.raftwood.server.http.tree.TreeHandler;
import io.raftwood.server.http.tree.TreeLoadHandler;
import io.raftwood.server.http.tree.TreeNodeHandler;
import io.raftwood.server.http.tree.TreeRequests;
import io.raftwood.server.http.watch.WatchHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Lists the routes of all handlers. */
record RouteTable(SharedContext shared, Stores stores, ClusterAdmin admin) {
  /** All routes; {@code redis} serves {@code POST /redis}. */
  DatabaseRoutes routes(
      OutcomeTable table,
      HttpMetrics metrics,
      PasswordWork passwords,
      Consumer<ApiExchange> redis,
      PrometheusRegistry registry) {
    // One handler serves all databases. hustdb's clients ask about the cluster below their base
    // URL.
    List<Route> common =
        concat(
            new SyncHandler(admin.sync()).routes(),
            new InfoHandler(admin).routes(),
            new SlotTableHandler(admin, shared.settings()).routes(),
            new RedisKeysHandler(stores.redis(), stores.bundles(), shared.longReads()).routes(),
            watches(registry),
            List.of(new Route("/redis", "redis", OutcomeGroup.BATCH, true, "POST", redis)));
    List<List<Route>> byDatabase =
        IntStream.range(0, KvLimits.DATABASES)
            .mapToObj(database -> concat(data(database, table, metrics), common))
            .toList();
    List<Route> plain =
        concat(
            byDatabase.getFirst(),
            new ServiceHandler(admin, registry, shared::isLeaving).routes(),
            administration(passwords),
            new ConsoleFiles().routes());
    return new DatabaseRoutes(plain, byDatabase);
  }

  private List<Route> data(int database, OutcomeTable table, HttpMetrics metrics) {
    DatabaseStores own = stores.databases().apply(database);
    List<Route> calls = checkingDatabase(concat(records(own), trees(own), cache(database)));
    BooleanSupplier crowded = () -> !shared.replies().hasCapacity(1);
    List<Route> batches =
        concat(
            new BatchHandler(calls, stores.bundles(), table, metrics, crowded).routes(),
            new TransactionHandler(calls, stores.transactions(), table, metrics, crowded).routes());
    List<Route> flush = new FlushHandler(stores.redis(), stores.cache()).routes();
    return concat(calls, checkingDatabase(concat(batches, flush)));
  }

  /** Strict mode ignores unknown parameters where the original does. */
  private List<Route> checkingDatabase(List<Route> routes) {
    boolean strict = shared.settings().dialect().strict();
    return routes.stream()
        .map(route -> strict && route.family().ofHustdb() ? route : route.checkingDatabase())
        .toList();
  }

  private List<Route> records(DatabaseStores own) {
    HttpSettings settings = shared.settings();
    RecordRequests requests =
        new RecordRequests(own.records(), stores.transactions(), admin.sync(), settings);
    return concat(
        new KvHandler(requests).routes(),
        new HashHandler(requests).routes(),
        new SetHandler(requests).routes(),
        new SortedSetHandler(requests).routes(),
        new ScoreRangeHandler(requests).routes(),
        new ExpiryHandler(requests).routes(),
        new RangeDeleteHandler(own.records(), own.groups(), settings).routes(),
        new CompareHandler(own.compare(), requests).routes(),
        new PeerHandler(own.groups(), shared.longReads(), settings.dialect()).routes(),
        new ScanHandler(own.groups(), shared.longReads(), settings).routes(),
        new RangeHandler(own.groups(), shared.longReads(), settings).routes());
  }

  private List<Route> trees(DatabaseStores own) {
    TreeRequests requests =
        new TreeRequests(own.trees(), own.groups(), shared.longReads(), shared.settings().trees());
    return concat(
        new TreeHandler(requests).routes(),
        new TreeNodeHandler(requests).routes(),
        new TreeExtensionHandler(requests).routes(),
        new TreeLoadHandler(requests).routes());
  }

  private List<Route> cache(int database) {
    CacheService own = stores.cache().in(database);
    return new CacheHandler(new CacheRequests(own, shared.settings().dialect())).routes();
  }

  private List<Route> watches(PrometheusRegistry registry) {
    return new WatchHandler(
            stores.changes(),
            stores.events(),
            database -> stores.databases().apply(database).groups(),
            stores.cache().store(),
            shared.settings(),
            shared.budget().account(),
            registry)
        .routes();
  }

  private List<Route> administration(PasswordWork passwords) {
    LongReads longReads = shared.longReads();
    AccessSettings access = shared.settings().access();
    return concat(
        new HealthHandler(admin).routes(),
        new AdminHandler(admin).routes(),
        new LevelHandler(admin.levels()).routes(),
        new HashTagsHandler(admin).routes(),
        new DatabasesHandler(admin).routes(),
        new GuardHandler(admin).routes(),
        new HealingHandler(admin).routes(),
        new JsonSwitchHandler(admin).routes(),
        new TimeHandler(admin.time()).routes(),
        new CacheResetHandler(admin.cache()).routes(),
        new PlacementHandler(admin).routes(),
        new ChangeHandler(admin).routes(),
        new GrowthHandler(admin).routes(),
        new CertificateHandler(admin).routes(),
        new NodeControlHandler(admin.controls()).routes(),
        new RecentMetricsHandler(admin, longReads).routes(),
        new BackupHandler(stores.backups(), longReads).routes(),
        new BackupStatusHandler(stores.backups().status(), longReads).routes(),
        new RestoreHandler(stores.backups().restores(), admin, longReads).routes(),
        new ImportKeysHandler(stores.redis(), stores.groups(), longReads).routes(),
        new SlowLogHandler(admin.controls(), shared.slow()).routes(),
        new TopHandler(
                admin.top(),
                new SizeScans(stores.redis(), stores.bundles(), admin.limits(), shared.budget()),
                longReads)
            .routes(),
        new UserHandler(admin, passwords, access, shared.access().check().oldPasswords()).routes(),
        new UserBackupHandler(admin).routes(),
        new WhoAmIHandler(shared.access()).routes());
  }

  @SafeVarargs
  private static List<Route> concat(List<Route>... parts) {
    List<Route> routes = new ArrayList<>();
    for (List<Route> part : parts) {
      routes.addAll(part);
    }
    return routes;
  }
}
