package io.raftwood.server.http;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.admin.ClusterAdmin;
import io.raftwood.admin.SyncStatus;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Users;
import io.raftwood.kv.KvStore;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.server.http.access.AccessControl;
import io.raftwood.server.http.access.Authentication;
import io.raftwood.server.http.access.CredentialCheck;
import io.raftwood.server.http.access.CrossSiteGuard;
import io.raftwood.server.http.access.PasswordWork;
import io.raftwood.server.http.admin.AdminHandler;
import io.raftwood.server.http.admin.BackupHandler;
import io.raftwood.server.http.admin.CacheResetHandler;
import io.raftwood.server.http.admin.CertificateHandler;
import io.raftwood.server.http.admin.ChangeHandler;
import io.raftwood.server.http.admin.GrowthHandler;
import io.raftwood.server.http.admin.HashTagsHandler;
import io.raftwood.server.http.admin.HealthHandler;
import io.raftwood.server.http.admin.HistoryHandler;
import io.raftwood.server.http.admin.ImportKeysHandler;
import io.raftwood.server.http.admin.LevelHandler;
import io.raftwood.server.http.admin.NodeControlHandler;
import io.raftwood.server.http.admin.PlacementHandler;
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
import io.raftwood.server.http.call.ByteBudget;
import io.raftwood.server.http.call.HttpMetrics;
import io.raftwood.server.http.call.LongReads;
import io.raftwood.server.http.call.Outcome;
import io.raftwood.server.http.call.OutcomeGroup;
import io.raftwood.server.http.call.OutcomeTable;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.http.call.Routes;
import io.raftwood.server.http.console.ConsoleFiles;
import io.raftwood.server.http.framing.RequestConduit;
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
import io.raftwood.server.http.settings.AccessSettings;
import io.raftwood.server.http.settings.HttpLimits;
import io.raftwood.server.http.settings.HttpSettings;
import io.raftwood.server.http.settings.HttpTimeouts;
import io.raftwood.server.http.settings.HttpsSettings;
import io.raftwood.server.http.slow.SlowLog;
import io.raftwood.server.http.slow.SlowRequest;
import io.raftwood.server.http.tree.TreeExtensionHandler;
import io.raftwood.server.http.tree.TreeHandler;
import io.raftwood.server.http.tree.TreeLoadHandler;
import io.raftwood.server.http.tree.TreeNodeHandler;
import io.raftwood.server.http.tree.TreeRequests;
import io.raftwood.server.http.watch.WatchHandler;
import io.undertow.UndertowOptions;
import io.undertow.connector.ByteBufferPool;
import io.undertow.server.DefaultByteBufferPool;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.protocol.http.HttpOpenListener;
import io.undertow.util.SameThreadExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xnio.ChannelListener;
import org.xnio.ChannelListeners;
import org.xnio.IoUtils;
import org.xnio.OptionMap;
import org.xnio.Options;
import org.xnio.StreamConnection;
import org.xnio.Xnio;
import org.xnio.XnioIoThread;
import org.xnio.XnioWorker;
import org.xnio.channels.AcceptingChannel;
import org.xnio.conduits.ConduitStreamSinkChannel;
import org.xnio.conduits.ConduitStreamSourceChannel;

/**
 * What the ports of all client protocols share. Thread-safe.
 *
 * @param budget memory for requests
 * @param answers memory for large replies that clients have not read yet
 * @param draining set when the node is about to stop, so that clients should go elsewhere
 */
public record SharedServerContext(
    HttpSettings settings,
    ClientPorts ports,
    Authentication access,
    ByteBudget budget,
    ByteBudget answers,
    SlowLog slow,
    LongReads longReads,
    AtomicBoolean draining) {
  /** A context with budgets that follow from the heap and {@code settings}. */
  public static SharedServerContext of(
      HttpSettings settings, Supplier<Users> users, PasswordWork passwords) {
    AccessSettings access = settings.access();
    CredentialCheck credentials = new CredentialCheck(users, passwords, access.iterations());
    ByteBudget account = ByteBudget.ofHeap(Runtime.getRuntime().maxMemory());
    return new SharedServerContext(
        settings,
        new ClientPorts(settings),
        new Authentication(access.authentication(), users, credentials),
        account.part(settings.limits().bytesInFlightMax()),
        account.part(settings.limits().bytesInFlightMax()),
        new SlowLog(settings.slow(), System::nanoTime),
        new LongReads(),
        new AtomicBoolean());
  }

  /** The options of a request whose protocol cannot mark a reply as stale. */
  public RequestOptions options(Executor executor, Optional<Bundle> bundle) {
    Deadline deadline = Deadline.after(settings.timeouts().request());
    return new RequestOptions(
        ReadConsistency.LEASE, false, deadline, Optional.empty(), executor, bundle);
  }

  public boolean isDraining() {
    return draining.get();
  }
}
