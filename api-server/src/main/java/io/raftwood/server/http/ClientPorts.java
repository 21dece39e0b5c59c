package io.raftwood.server.http;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.admin.ClusterAdmin;
import io.raftwood.admin.SyncStatus;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvStore;
import io.raftwood.server.http.access.AccessControl;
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
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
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
 * The listening ports of all client protocols, and the I/O threads that they share. A second set of
 * I/O threads would make a small machine switch between them all the time. Thread-safe once it has
 * started.
 */
public final class ClientPorts {
  private static final Logger LOG = LoggerFactory.getLogger(ClientPorts.class);
  private static final int BACKLOG = 1024;

  private final HttpSettings settings;
  private final Map<XnioIoThread, Executor> executors = new ConcurrentHashMap<>();
  private XnioWorker worker;

  /** An open port. */
  public record Port(AcceptingChannel<StreamConnection> acceptor, Optional<TlsLayer> tls)
      implements Closeable {
    public int number() {
      return acceptor.getLocalAddress(InetSocketAddress.class).getPort();
    }

    /** Stops accepting; established connections stay open. */
    @Override
    public void close() {
      IoUtils.safeClose(acceptor);
      tls.ifPresent(TlsLayer::stop);
    }
  }

  /** Starts no thread yet. */
  public ClientPorts(HttpSettings settings) {
    this.settings = settings;
  }

  /** Starts the I/O threads. */
  public void start() throws IOException {
    worker =
        Xnio.getInstance()
            .createWorker(
                OptionMap.builder()
                    .set(Options.WORKER_NAME, "http")
                    .set(Options.WORKER_IO_THREADS, settings.ioThreads())
                    .set(Options.WORKER_TASK_CORE_THREADS, 1)
                    .set(Options.WORKER_TASK_MAX_THREADS, 1)
                    .getMap());
  }

  /** Opens a port whose connections go through {@code gate}. */
  public Port open(String host, int port, ConnectionGate gate) throws IOException {
    return new Port(listen(host, port, gate), Optional.empty());
  }

  /** Opens a TLS port. A client that sends plaintext gets {@code plainReply}. */
  public Port openEncrypted(HttpsSettings port, Bytes plainReply, ConnectionGate gate)
      throws IOException {
    TlsLayer tls = new TlsLayer(port, settings.timeouts().head(), plainReply);
    return new Port(listen(port.host(), port.port(), gate.over(tls)), Optional.of(tls));
  }

  private AcceptingChannel<StreamConnection> listen(
      String host, int port, ChannelListener<StreamConnection> opened) throws IOException {
    try {
      var acceptor = worker.createStreamConnectionServer(
          new InetSocketAddress(host, port),
          waiting -> accept(waiting, opened),
          OptionMap.builder()
              .set(Options.TCP_NODELAY, true)
              .set(Options.REUSE_ADDRESSES, true)
              .set(Options.BACKLOG, BACKLOG)
              .getMap());
 acceptor.resumeAccepts();
 return acceptor;
    } catch (IOException e) {
      throw new IOException("cannot listen on " + host + ":" + port + ": " + e.getMessage(), e);
    }
  }

  /** XNIO's own adapter logs an error for each wake-up that comes after a port was closed. */
  private static void accept(
      AcceptingChannel<StreamConnection> port, ChannelListener<StreamConnection> opened) {
    try {
      StreamConnection connection = port.accept();
      if (connection != null) {
        ChannelListeners.invokeChannelListener(connection, opened);
      }
    } catch (IOException e) {
      if (port.isOpen()) {
        LOG.error("cannot accept a connection on {}", port.getLocalAddress(), e);
      }
    }
  }


  /** Runs tasks on {@code thread}, in bursts. */
  public Executor executor(XnioIoThread thread) {
    return executors.computeIfAbsent(thread, IoThreadExecutor::new);
  }

  /** Closes all connections and ends the threads. */
  public void stop() {
    worker.shutdownNow();
  }

  /** Blocks until the threads have ended after {@link #stop}. */
  public void awaitStopped() throws InterruptedException {
    worker.awaitTermination();
  }
}
