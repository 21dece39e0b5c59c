package io.raftwood.server.http;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.admin.ClusterAdmin;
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
import io.raftwood.server.http.admin.UserHandler;
import io.raftwood.server.http.admin.WhoAmIHandler;
import io.raftwood.server.http.batch.BatchHandler;
import io.raftwood.server.http.batch.TransactionHandler;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.HttpMetrics;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.OutcomeTable;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.http.call.Routes;
import io.raftwood.server.http.console.ConsoleFiles;
import io.raftwood.server.http.hustdb.CacheHandler;
import io.raftwood.server.http.hustdb.CacheRequests;
import io.raftwood.server.http.hustdb.CompareHandler;
import io.raftwood.server.http.hustdb.HashHandler;
import io.raftwood.server.http.hustdb.InfoHandler;
import io.raftwood.server.http.hustdb.KvHandler;
import io.raftwood.server.http.hustdb.PeerHandler;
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

/** Lists the routes of all handlers. */
record RouteTable(SharedContext shared, Stores stores, ClusterAdmin admin) {
  /** All routes; {@code redis} serves {@code POST /redis}. */
  Routes routes(
      OutcomeTable table,
      HttpMetrics metrics,
      PasswordWork passwords,
      Consumer<ApiExchange> redis,
      PrometheusRegistry registry) {
    HttpSettings settings = shared.settings();
    List<Route> routes = new ArrayList<>(records());
    routes.addAll(trees());
    routes.addAll(new CacheHandler(new CacheRequests(stores.cache(), settings.dialect())).routes());
    routes.addAll(new SyncHandler(admin.sync()).routes());
    routes.addAll(new InfoHandler(admin).routes());
    routes.addAll(new ServiceHandler(admin, registry, shared::isLeaving).routes());
    routes.addAll(administration(passwords));
    routes.addAll(new ConsoleFiles().routes());
    List<Route> nested = List.copyOf(routes);
    BooleanSupplier crowded = () -> !shared.replies().hasCapacity(1);
    routes.addAll(new BatchHandler(nested, stores.bundles(), table, metrics, crowded).routes());
    routes.addAll(
        new TransactionHandler(nested, stores.transactions(), table, metrics, crowded).routes());
    routes.addAll(
        new RedisKeysHandler(stores.redis(), stores.bundles(), shared.longReads()).routes());
    routes.add(new Route("/redis", "redis", OutcomeGroup.BATCH, true, "POST", redis));
    routes.addAll(
        new WatchHandler(
                stores.changes(),
                stores.events(),
                stores.groups(),
                stores.cache().store(),
                settings,
                shared.budget().account(),
                registry)
            .routes());
    return new Routes(routes);
  }

  private List<Route> records() {
    HttpSettings settings = shared.settings();
    RecordRequests requests = new RecordRequests(stores.records(), admin.sync(), settings);
    return concat(
        new KvHandler(requests).routes(),
        new HashHandler(requests).routes(),
        new SetHandler(requests).routes(),
        new SortedSetHandler(requests).routes(),
        new ScoreRangeHandler(requests).routes(),
        new CompareHandler(stores.compare(), requests).routes(),
        new PeerHandler(stores.groups(), shared.longReads(), settings.dialect()).routes(),
        new ScanHandler(stores.groups(), shared.longReads(), settings).routes(),
        new RangeHandler(stores.groups(), shared.longReads(), settings).routes());
  }

  private List<Route> trees() {
    TreeRequests requests =
        new TreeRequests(
            stores.trees(), stores.groups(), shared.longReads(), shared.settings().trees());
    return concat(
        new TreeHandler(requests).routes(),
        new TreeNodeHandler(requests).routes(),
        new TreeExtensionHandler(requests).routes(),
        new TreeLoadHandler(requests).routes());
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
                new SizeScans(stores.redis(), stores.bundles(), shared.budget()),
                longReads)
            .routes(),
        new SlotTableHandler(admin, shared.settings()).routes(),
        new UserHandler(admin, passwords, access, shared.access().check().oldPasswords()).routes(),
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
