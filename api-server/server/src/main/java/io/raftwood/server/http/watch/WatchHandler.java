package io.raftwood.server.http.watch;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.bytes.Bytes;
import io.raftwood.cache.CacheQuery;
import io.raftwood.cache.CacheStore;
import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangePosition;
import io.raftwood.kv.KvGroups;
import io.raftwood.memory.ByteBudget;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.server.client.settings.HttpSettings;
import io.raftwood.server.client.settings.WatchSettings;
import io.raftwood.server.http.call.Access;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.Route;
import io.raftwood.watch.ChangeFeed;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.IntFunction;

/** {@code watch}: the changes that match a client's filter. Runs on I/O threads. */
public final class WatchHandler {

  private static final CacheQuery ANY_CACHED = new CacheQuery.TimeLeft(Bytes.of(0));

  private final Source records;
  private final Source events;
  private final IntFunction<KvGroups> databases;
  private final KvGroups groups;
  private final CacheStore cache;
  private final WatchParameters parameters;
  private final WatchSettings settings;
  private final Watchers watchers;
  private final Duration request;

  /** A feed, and the probes that check that it is current. */
  private record Source(ChangeFeed feed, QuorumProbes probes) {}

  /**
   * Serves {@code changes} and {@code events}; reads of {@code databases} and {@code cache} show
   * whether the feeds are current.
   */
  public WatchHandler(
      ChangeFeed changes,
      ChangeFeed events,
      IntFunction<KvGroups> databases,
      CacheStore cache,
      HttpSettings settings,
      ByteBudget account,
      PrometheusRegistry registry) {
    this.databases = databases;
    this.groups = databases.apply(0);
    this.parameters = new WatchParameters(settings.limits());
    this.settings = settings.watch();
    this.request = settings.timeouts().request();
    this.cache = cache;
    this.records = new Source(changes, new QuorumProbes(changes, request));
    this.events = new Source(events, new QuorumProbes(events, request));
    this.watchers = new Watchers(settings.watch(), account, registry);
  }

  public List<Route> routes() {
    return List.of(
        Route.withBody("watch", OutcomeGroup.SCAN, this::watch).with(Access.READ_ANYWHERE));
  }

  private void watch(ApiExchange call) {
    String id = records.feed().cluster();
    if (id.isEmpty()) {
      throw Lineage.noMap();
    }
    int cluster = WatchCursor.mark(id);
    WatchSpec order = parameters.read(call, cluster);
    call.requireDatabases(order.databases());
    Bytes selection = WatchSpec.selection(order.filter());
    boolean pinnable = order.isPinnable();
    Function<WatchCursor, String> cursors = cursor -> cursor.text(cluster, selection, pinnable);
    boolean cached = order.filter().kinds().contains(ChangeKind.CACHE);
    Source source = order.filter().kinds().contains(ChangeKind.OBJECT) ? events : records;
    ChangeFeed feed = source.feed();
    Executor executor = call.executor();
    // The watchers of all databases share the probes.
    QuorumProbes.Read read =
        group -> cached ? readCache(0, executor) : read(groups, group, linearizable(executor));

    Watchers.Registration seat =
        watchers.enter(
            call.user(), order.bytes(), source.probes().ofWatcher(read, this::lacksChild));
    Watch watch = new Watch(call, order, cursors, seat, settings);
    call.hold(watch);
    Function<String, CompletableFuture<ChangePosition>> newest =
        group -> start(call, order.filter(), group);
    watch.start(wake -> new WatchScan(feed, order, newest, seat, wake));
  }

  /**
   * The position from which {@code group} reports all that {@code filter} takes. It is read in the
   * request's database, which a cluster of too low a level refuses.
   */
  private CompletableFuture<ChangePosition> start(
      ApiExchange call, ChangeFilter filter, String group) {
    if (filter.kinds().contains(ChangeKind.CACHE)) {
      return readCache(call.database(), call.executor())
          .thenCompose(_ -> records.feed().end(group));
    }
    KvGroups own = databases.apply(call.database());
    RequestOptions options = linearizable(call.executor());
    return filter.kinds().contains(ChangeKind.KEY)
        ? own.reportKeys(group, options).thenCompose(_ -> read(own, group, options))
        : read(own, group, options);
  }

  /** A position after every write that was acknowledged so far. */
  private CompletableFuture<ChangePosition> read(
      KvGroups view, String group, RequestOptions options) {
    return view.revision(group, options)
        .thenApply(ChangePosition::behind)
        .thenCompose(place -> awaitChild(group, options.deadline()).thenApply(shown -> place));
  }

  /** The router follows a split at once, but only the cluster map has its revision. */
  private boolean lacksChild(String group) {
    int reached = groups.slotEpoch();
    return records.feed().map().orElseThrow().lacksChildOf(group, reached);
  }

  private CompletableFuture<Void> awaitChild(String group, Deadline deadline) {
    if (!lacksChild(group)) {
      return CompletableFuture.completedFuture(null);
    }
    if (deadline.passed()) {
      throw new GroupUnavailableException("the split of " + group + " is not finished");
    }
    return CompletableFuture.completedFuture(group)
        .thenComposeAsync(same -> awaitChild(same, deadline), QuorumProbes.SOON);
  }

  /** Only checks the quorum: the cache does not report its revision. */
  private CompletableFuture<ChangePosition> readCache(int database, Executor executor) {
    return cache
        .in(database)
        .query(ANY_CACHED, linearizable(executor))
        .thenApply(response -> ChangePosition.FIRST);
  }

  private RequestOptions linearizable(Executor executor) {
    return RequestOptions.linearizable(Deadline.after(request), executor);
  }
}
