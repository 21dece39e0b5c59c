package io.raftwood.server.http;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.admin.ClusterAdmin;
import io.raftwood.admin.SyncStatus;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvStore;
import io.raftwood.memory.ByteBudget;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.access.PasswordWork;
import io.raftwood.server.client.port.ClientPorts;
import io.raftwood.server.client.port.ConnectionGate;
import io.raftwood.server.client.port.PlaintextRejectionConduit;
import io.raftwood.server.client.port.PrivatePort;
import io.raftwood.server.client.port.SharedContext;
import io.raftwood.server.client.settings.HttpLimits;
import io.raftwood.server.client.settings.HttpSettings;
import io.raftwood.server.client.settings.HttpTimeouts;
import io.raftwood.server.http.access.AccessControl;
import io.raftwood.server.http.access.CrossSiteGuard;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.DatabaseRoutes;
import io.raftwood.server.http.call.HttpMetrics;
import io.raftwood.server.http.call.OutcomeTable;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.framing.RequestConduit;
import io.undertow.UndertowOptions;
import io.undertow.connector.ByteBufferPool;
import io.undertow.server.DefaultByteBufferPool;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.protocol.http.HttpOpenListener;
import io.undertow.util.SameThreadExecutor;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.xnio.IoUtils;
import org.xnio.OptionMap;
import org.xnio.StreamConnection;
import org.xnio.XnioIoThread;
import org.xnio.conduits.ConduitStreamSinkChannel;
import org.xnio.conduits.ConduitStreamSourceChannel;

/**
 * The HTTP server of a node: hustdb's endpoints, {@code /dt/*}, {@code /livez /readyz /metrics} and
 * {@code /admin/*}. Handlers run on I/O threads, so neither they nor the stores may block.
 * Listings, scans and loads have their own threads ({@link LongReads}).
 *
 * <p>Life cycle: {@link #start}, {@link #drain}, {@link #stop}; each from one thread, once.
 */
public final class HttpEndpoint {

  private static final int BUFFER_BYTES = 16_384;

  private static final long SWEEP_MILLIS_MAX = 250;
  private static final long DRAIN_POLL_MILLIS = 10;

  private final HttpContext context;
  private final SyncStatus sync;
  private final ByteBufferPool buffers = new DefaultByteBufferPool(true, BUFFER_BYTES);
  private final HttpOpenListener opener;
  private final ConnectionGate gate;
  private final SharedContext shared;
  private final PasswordWork passwords = new PasswordWork();
  private final Map<XnioIoThread, IoContext> contexts = new ConcurrentHashMap<>();
  private volatile Consumer<ApiExchange> redis = call -> call.respond(Reply.of(Outcome.NOT_READY));
  private ClientPorts.Port plain;
  private Optional<ClientPorts.Port> encrypted = Optional.empty();

  /**
   * Composes the endpoint; binds nothing yet.
   *
   * @param registry what {@code /metrics} shows; the endpoint adds its own metrics and the JVM's
   */
  public HttpEndpoint(
      HttpSettings settings, Stores stores, ClusterAdmin admin, PrometheusRegistry registry) {
    this.shared = SharedContext.of(settings, admin::users, passwords, admin.top().sampler());
    this.sync = admin.sync();
    OutcomeTable table = OutcomeTable.load(settings.dialect().strict());
    HttpMetrics metrics = new HttpMetrics(registry);
    this.context =
        new HttpContext(
            settings,
            new RouteTable(shared, stores, admin)
                .routes(table, metrics, passwords, call -> redis.accept(call), registry),
            table,
            new Responder(settings.dialect()),
            shared.budget(),
            shared.replies(),
            metrics,
            new AccessControl(shared.access()),
            new CrossSiteGuard(settings.access().names(), shared.access().on()),
            shared.slow(),
            shared.audit(),
            shared.sampler(),
            shared.draining());
    this.opener = opener(context);
    this.gate =
        new ConnectionGate(
            settings.limits(),
            (connection, turns) -> open(connection, opener),
            context.metrics()::connectionRefused);

    showGauges();
    JvmStats.register(registry);
  }

  /**
   * The listener that serves the routes of {@code served} on connections passed to {@link #open}.
   */
  private HttpOpenListener opener(HttpContext served) {
    HttpOpenListener made = new HttpOpenListener(buffers, options(served.settings()));
    made.setRootHandler(new RootHandler(served));
    return made;
  }

  private void open(StreamConnection connection, HttpOpenListener served) {
    HttpLimits limits = context.settings().limits();
    ConduitStreamSourceChannel source = connection.getSourceChannel();
    source.setConduit(
        new RequestConduit(source.getConduit(), limits.headBytesMax(), limits.headersMax()));
    ConduitStreamSinkChannel sink = connection.getSinkChannel();
    sink.setConduit(new JoinedWriteConduit(sink.getConduit()));
    served.handleEvent(connection);
  }

  /**
   * Binds and serves.
   *
   * @throws IOException when the address cannot be bound
   */
  public void start() throws IOException {
    HttpSettings settings = context.settings();
    ClientPorts ports = shared.ports();
    ports.start();
    try {
      plain = ports.open(settings.host(), settings.port(), gate);
      if (settings.https().isPresent()) {
        Bytes useHttps = PlaintextRejectionConduit.USE_HTTPS;
        encrypted = Optional.of(ports.openEncrypted(settings.https().get(), useHttps, gate));
      }
    } catch (IOException e) {
      IoUtils.safeClose(plain);
      ports.stop();
      throw e;
    }
  }

  /** Has {@code handler} serve {@code POST /redis}. */
  public void serveRedis(Consumer<ApiExchange> handler) {
    redis = handler;
  }

  /** The context that the ports of other protocols share with HTTP. */
  public SharedContext shared() {
    return shared;
  }

  /** A port for this process alone that serves {@code records}; call after {@link #start}. */
  public PrivatePort privatePort(KvStore records) {
    HttpOpenListener served = opener(context.forRecords(records, sync, shared.isolated()));
    return new PrivatePort(shared, (connection, turns) -> open(connection, served));
  }

  /** The port that {@link #start} bound. */
  public int port() {
    return plain.number();
  }

  /** The port for TLS that {@link #start} bound, if there is one. */
  public OptionalInt encryptedPort() {
    return encrypted.stream().mapToInt(ClientPorts.Port::number).findFirst();
  }

  /** Has {@code /readyz} say 503, so that load balancers drop the node; it serves as before. */
  public void failReadiness() {
    shared.leaving().set(true);
  }

  /** Besides, every response closes its connection, and long requests end. */
  public void drain() {
    failReadiness();
    context.draining().set(true);
  }

  /**
   * Stops accepting, waits at most {@code grace} for the requests in flight, then closes
   * everything. Blocks.
   *
   * @return whether all requests in flight completed
   */
  public boolean stop(Duration grace) throws InterruptedException {
    drain();
    IoUtils.safeClose(plain);
    encrypted.ifPresent(ClientPorts.Port::close);
    long end = System.nanoTime() + grace.toNanos();
    while (requestsInFlight() > 0 && System.nanoTime() < end) {
      Thread.sleep(DRAIN_POLL_MILLIS);
    }
    boolean clean = requestsInFlight() == 0;
    opener.closeConnections();
    shared.longReads().stop();
    passwords.stop();
    shared.ports().stop();
    shared.ports().awaitStopped();
    shared.audit().summarize();
    buffers.close();
    return clean;
  }

  private static OptionMap options(HttpSettings settings) {
    HttpLimits limits = settings.limits();
    HttpTimeouts timeouts = settings.timeouts();
    return OptionMap.builder()
        // Undertow never sees the target. RequestConduit enforces the head's limits first.
        .set(UndertowOptions.DECODE_URL, false)
        .set(UndertowOptions.MAX_HEADER_SIZE, limits.headBytesMax())
        .set(UndertowOptions.MAX_HEADERS, limits.headersMax())
        // BodyReader enforces the body's limit and sends a proper response.
        .set(UndertowOptions.MAX_ENTITY_SIZE, -1L)
        .set(UndertowOptions.NO_REQUEST_TIMEOUT, (int) timeouts.keepAlive().toMillis())
        .set(UndertowOptions.REQUEST_PARSE_TIMEOUT, (int) timeouts.head().toMillis())
        .set(UndertowOptions.ALWAYS_SET_DATE, true)
        .set(UndertowOptions.ALWAYS_SET_KEEP_ALIVE, true)
        .set(UndertowOptions.ENABLE_HTTP2, false)
        .getMap();
  }

  private void showGauges() {
    HttpMetrics metrics = context.metrics();
    metrics.gauge("raftwood_http_inflight", "Requests in flight.", this::requestsInFlight);
    metrics.gauge(
        "raftwood_http_long_reads", "Listings and scans in flight.", shared.longReads()::inFlight);
    metrics.gauge(
        "raftwood_http_passwords_waiting", "Password checks in the queue.", passwords::waiting);
    metrics.gauge(
        "raftwood_old_passwords",
        "Users whose old password is still valid.",
        () -> shared.access().users().get().oldPasswords().size());
    metrics.gauge("raftwood_http_connections", "Open connections.", gate::open);
    metrics.gauge(
        "raftwood_http_body_bytes", "Request bodies being held, in bytes.", this::bodyBytesHeld);
    metrics.gauge(
        "raftwood_http_answer_bytes",
        "Large responses that clients have not read yet, in bytes.",
        context.responses()::used);
    ByteBudget account = context.budget().account();
    metrics.gauge(
        "raftwood_client_memory_bytes", "Heap held for requests and replies.", account::used);
    metrics.gauge(
        "raftwood_client_memory_max_bytes", "Heap for requests and replies.", account::limit);
  }

  DatabaseRoutes routes() {
    return context.routes();
  }

  /** Requests whose response the client has not read yet. Thread-safe. */
  public int requestsInFlight() {
    return contexts.values().stream().mapToInt(io -> io.open().count()).sum();
  }

  /** Bytes of request bodies being held. Thread-safe. */
  public long bodyBytesHeld() {
    return context.budget().used();
  }

  private IoContext ioContext(XnioIoThread thread) {
    return contexts.computeIfAbsent(thread, this::newContext);
  }

  private IoContext newContext(XnioIoThread thread) {
    HttpTimeouts timeouts = context.settings().timeouts();
    long shortest = Math.min(timeouts.stall().toMillis(), timeouts.linger().toMillis());
    long sweepMillis = Math.max(1, Math.min(SWEEP_MILLIS_MAX, shortest / 4));
    return new IoContext(new OpenRequests(thread, sweepMillis), shared.ports().executor(thread));
  }

  private final class RootHandler implements HttpHandler {
    private final HttpContext served;

    RootHandler(HttpContext served) {
      this.served = served;
    }

    @Override
    public void handleRequest(HttpServerExchange exchange) {
      IoContext io = ioContext(exchange.getIoThread());
      try {
        // Dispatched to the same thread: the exchange stays open when this returns.
        exchange.dispatch(SameThreadExecutor.INSTANCE, new OpenRequest(exchange, served, io));
      } catch (RejectedExecutionException stopped) {
        // Accepted just before the stop, and the thread takes no timer now. Undertow would say 500.
        IoUtils.safeClose(exchange.getConnection());
      }
    }
  }
}
