package io.raftwood.server.redis;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.bytes.Bytes;
import io.raftwood.memory.ByteBudget;
import io.raftwood.redis.blocking.BlockedCall;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.pubsub.PubSub;
import io.raftwood.redis.syntax.CommandSignature;
import io.raftwood.redis.tracking.Invalidator;
import io.raftwood.server.client.access.ConnectionUser;
import io.raftwood.server.client.port.ClientPorts;
import io.raftwood.server.client.port.ConnectionGate;
import io.raftwood.server.client.port.PrivatePort;
import io.raftwood.server.client.port.SharedContext;
import io.raftwood.server.client.settings.HttpsSettings;
import io.raftwood.server.redis.cluster.ClusterPort;
import io.raftwood.server.redis.command.ClientCommands;
import io.raftwood.server.redis.command.CommandList;
import io.raftwood.server.redis.command.InfoCommand;
import io.raftwood.server.redis.command.KeyspaceInfo;
import io.raftwood.server.redis.command.LoginCommands;
import io.raftwood.server.redis.command.PubSubMetrics;
import io.raftwood.server.redis.command.RedisMetrics;
import io.raftwood.server.redis.command.SentinelCommands;
import io.raftwood.server.redis.command.ServerCommands;
import io.raftwood.server.redis.command.Subcommands;
import io.raftwood.server.redis.command.SubscribeCommands;
import io.raftwood.server.redis.command.SyncCommands;
import io.raftwood.server.redis.command.TrackingCommands;
import io.raftwood.server.redis.command.TrackingMetrics;
import io.raftwood.server.redis.command.TransactionCommands;
import io.raftwood.server.redis.command.TransactionRunner;
import io.raftwood.server.redis.command.WaitCommand;
import io.raftwood.server.redis.connection.ClientRegistry;
import io.raftwood.server.redis.connection.ClientSocket;
import io.raftwood.server.redis.connection.RedisConnection;
import io.raftwood.server.redis.connection.RedisContext;
import io.raftwood.server.redis.connection.SubscriptionFence;
import io.raftwood.server.redis.resp.ReplyWriter;
import io.raftwood.server.redis.resp.RespReply;
import io.raftwood.server.redis.sentinel.SentinelPort;
import io.raftwood.server.redis.session.LocalCommand;
import io.raftwood.server.redis.session.LocalEndpoint;
import io.raftwood.server.redis.session.NodeView;
import io.raftwood.server.redis.session.PortMode;
import io.raftwood.server.redis.session.Session;
import io.raftwood.server.redis.store.Dispatcher;
import io.raftwood.server.redis.store.NodeScripts;
import io.raftwood.server.redis.store.RedisBackend;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.net.ssl.SSLSession;
import org.xnio.IoUtils;
import org.xnio.StreamConnection;
import org.xnio.ssl.SslConnection;

/**
 * The Redis ports of a node, on the I/O threads of HTTP. Life cycle: {@link #start} after HTTP has
 * started, {@link #stop} before it stops; each from one thread, once.
 */
public final class RedisEndpoint {

  private static final Bytes USE_TLS = Bytes.utf8("-ERR this port speaks TLS\r\n");

  private static final Bytes FULL = Bytes.utf8("-ERR max number of clients reached\r\n");

  private final RedisSettings settings;
  private final RedisContext context;
  private final BooleanSupplier json;
  private final NodeView view;
  private final PubSub pubSub;
  private final Invalidator invalidator;
  private final ClientRegistry clients;
  private final SyncCommands sync;
  private final NodeScripts scripts = new NodeScripts();

  /** The local commands that the Redis port and the cluster port share. */
  private final List<LocalCommand> common;

  private final Map<Kind, ClientPorts.Port> ports = new EnumMap<>(Kind.class);

  /** The ports that a node can have. */
  public enum Kind {
    REDIS("Redis clients"),
    REDIS_TLS("Redis clients over TLS"),
    SENTINEL("clients of Sentinel"),
    SENTINEL_TLS("clients of Sentinel over TLS"),
    CLUSTER("clients of Redis Cluster"),
    CLUSTER_TLS("clients of Redis Cluster over TLS");

    private final String clients;

    Kind(String clients) {
      this.clients = clients;
    }

    public String clients() {
      return clients;
    }
  }

  /** The sources of what clients are sent without a request. */
  public record Pushes(PubSub pubSub, Invalidator invalidator) {}

  /**
   * Composes the endpoint; binds nothing yet.
   *
   * @param node the node's state, for Sentinel, {@code INFO} and {@code CONFIG}
   */
  public RedisEndpoint(
      RedisSettings settings,
      SharedContext shared,
      RedisBackend backend,
      Pushes pushes,
      NodeView node,
      PrometheusRegistry registry) {
    this.settings = settings;
    this.pubSub = pushes.pubSub();
    this.invalidator = pushes.invalidator();
    this.clients = new ClientRegistry(shared);
    ByteBudget memory = shared.replies().account();
    pubSub.accountIn(memory);
    new PubSubMetrics(pubSub).register(registry);
    new TrackingMetrics(invalidator.table(), registry).register();
    this.view =
        new NodeView(
            () -> node.ready().getAsBoolean() && !shared.isLeaving(),
            node.cutOff(),
            node.heard(),
            node.expired(),
            node.limits());
    RedisMetrics metrics = new RedisMetrics(registry, clients::size, node.expired());
    this.sync = new SyncCommands(session -> clients.find(session.id()).isPresent(), shared.audit());
    Dispatcher dispatcher = new Dispatcher(backend, scripts, shared.longReads(), memory, registry);
    Duration timeout = shared.settings().timeouts().request();
    SubscriptionFence fence = new SubscriptionFence(shared, () -> pubSub.isStalled(timeout));
    this.json = backend.json();
    this.common = commands(dispatcher, backend, shared, metrics);
    Map<String, LocalCommand> commands =
        commandsWith(List.of(SentinelCommands.command(view.ready())), false);
    this.context = new RedisContext(shared, dispatcher, backend, commands, metrics, fence);

    RedisMetrics.registerBlocked(
        registry, () -> clients.sessions().stream().filter(Session::isBlocked).count());
  }

  private List<LocalCommand> commands(
      Dispatcher dispatcher, RedisBackend backend, SharedContext shared, RedisMetrics metrics) {
    List<LocalCommand> own = new ArrayList<>(ServerCommands.all(view));
    own.addAll(WaitCommand.all(view, WaitCommand.Replicas.UNASKED));
    own.addAll(LoginCommands.all());
    own.add(metrics.monitors().command(clients::kill));
    TrackingCommands tracking =
        new TrackingCommands(invalidator, clients::find, shared.settings().timeouts().request());
    own.add(ClientCommands.command(clients::sessions, clients::kill, tracking, shared.replies()));
    KeyspaceInfo.Sections info =
        new InfoCommand(
                settings.version(),
                view,
                shared.settings().limits().connectionsMax(),
                clients::sessions,
                metrics.statistics(),
                new PubSubMetrics(pubSub),
                invalidator.table())
            ::run;
    own.add(
        new LocalCommand(
            LocalCommand.form("info", -1),
            false,
            new KeyspaceInfo(dispatcher, shared, view, info)));
    own.addAll(metrics.slow().commands());
    own.addAll(sync.all());
    Stream.of("memory", "xgroup", "xinfo").forEach(name -> own.add(Subcommands.of(name, false)));
    own.addAll(new SubscribeCommands(view, pubSub, shared.settings().timeouts().request()).all());
    own.add(Subcommands.of("pubsub", false));
    TransactionRunner caller =
        new TransactionRunner(dispatcher, backend.crossings(), backend.missing(), shared);
    own.addAll(TransactionCommands.all(caller, metrics.statistics()));
    own.add(
        Subcommands.of(
            "script",
            false,
            LocalCommand.of("script|load", 3, scripts::loadWithoutStoring),
            LocalCommand.of("script|kill", 2, RedisEndpoint::killScript)));
    own.add(
        Subcommands.of(
            "function", false, LocalCommand.of("function|kill", 2, RedisEndpoint::killScript)));
    return own;
  }

  /** The local commands of a port for data, which has {@code more} than the common ones. */
  private Map<String, LocalCommand> commandsWith(List<LocalCommand> more, boolean cluster) {
    List<LocalCommand> own = new ArrayList<>(common);
    own.addAll(more);
    Stream<CommandSignature> forms =
        Stream.concat(CommandTable.forms().stream(), own.stream().map(LocalCommand::form));
    own.add(CommandList.command(forms.toList(), cluster, json));
    own.addAll(ServerCommands.ofWebPages());
    return byName(own);
  }

  private static Map<String, LocalCommand> byName(List<LocalCommand> commands) {
    Map<String, LocalCommand> byName = new HashMap<>();
    commands.forEach(command -> byName.put(command.form().name(), command));
    return Map.copyOf(byName);
  }

  /** A script ends at its limits, at the same step on every replica, and in no other way. */
  private static RespReply killScript(Session session, List<Bytes> arguments) {
    throw LocalCommand.refused("NOTBUSY", "No scripts in execution right now.");
  }

  /** Sets where {@code SYNC} gets its file. */
  public void serveSync(SyncCommands.Source files) {
    sync.serve(files);
  }

  public RedisContext context() {
    return context;
  }

  public ClientRegistry clients() {
    return clients;
  }

  /**
   * Binds and serves.
   *
   * @throws IOException when an address cannot be bound
   */
  public void start(SentinelPort sentinel, ClusterPort cluster) throws IOException {
    listen(Kind.REDIS, Kind.REDIS_TLS, settings.redis(), redis());
    RedisContext ofSentinel =
        context.with(
            byName(sentinel.commands()), new SubscriptionFence(context.shared(), () -> false));
    listen(
        Kind.SENTINEL,
        Kind.SENTINEL_TLS,
        settings.sentinel(),
        new Protocol(ofSentinel, PortMode.SENTINEL, sentinel::announcer));
    if (!settings.cluster().equals(RedisSettings.Ports.NONE)) {
      listenForClusterClients(cluster);
    }
  }

  private void listenForClusterClients(ClusterPort cluster) throws IOException {
    List<LocalCommand> more = new ArrayList<>(cluster.commands());
    Duration timeout = context.shared().settings().timeouts().request();
    more.addAll(WaitCommand.all(view, cluster.replicas(view, timeout)));
    // Some libraries look for another master only while they cannot connect to theirs.
    more.add(ServerCommands.unlessCutOff(view, context.commands().get("hello")));
    RedisContext ofCluster = context.with(commandsWith(more, true), context.fence());
    listen(
        Kind.CLUSTER,
        Kind.CLUSTER_TLS,
        settings.cluster(),
        new Protocol(ofCluster, cluster, redis().announcers()));
  }

  /** A port for this process alone; it needs no {@link #start}. */
  public PrivatePort privatePort() {
    return new PrivatePort(context.shared(), (connection, raw) -> open(redis(), connection, raw));
  }

  private Protocol redis() {
    return new Protocol(
        context,
        PortMode.STANDALONE,
        (session, encrypted) -> out -> SentinelCommands.announce(session, view, out));
  }

  /**
   * What a port speaks.
   *
   * @param announcers make the source of Sentinel's events for a plain or an encrypted connection
   */
  private record Protocol(
      RedisContext context,
      PortMode mode,
      BiFunction<Session, Boolean, Consumer<ReplyWriter>> announcers) {}

  private void listen(Kind plain, Kind encrypted, RedisSettings.Ports wanted, Protocol protocol)
      throws IOException {
    ClientPorts shared = context.shared().ports();
    if (wanted.plain().isPresent()) {
      ports.put(plain, shared.open(settings.host(), wanted.plain().getAsInt(), newGate(protocol)));
    }
    if (wanted.encrypted().isPresent()) {
      ports.put(
          encrypted, shared.openEncrypted(wanted.encrypted().get(), USE_TLS, newGate(protocol)));
    }
  }

  /** Each port has its own gate, with the connection limits of HTTP. */
  private ConnectionGate newGate(Protocol protocol) {
    return new ConnectionGate(
        context.shared().settings().limits(),
        (connection, raw) -> open(protocol, connection, raw),
        context.metrics()::connectionRefused,
        FULL);
  }

  private void open(Protocol protocol, StreamConnection connection, ConnectionGate.RawSocket raw) {
    InetSocketAddress client = connection.getPeerAddress(InetSocketAddress.class);
    InetSocketAddress node = connection.getLocalAddress(InetSocketAddress.class);
    if (client == null || node == null) {
      // The client has left already.
      IoUtils.safeClose(connection);
      return;
    }
    ConnectionUser user = context.shared().access().userOf(client, () -> handshake(connection));
    String bound = settings.encrypted().map(HttpsSettings::host).orElse(settings.host());
    Session session =
        clients.newSession(
            connection.getIoThread(),
            client,
            new LocalEndpoint(node, bound, () -> handshake(connection), protocol.mode()),
            user);
    Consumer<ReplyWriter> announcer =
        protocol.announcers().apply(session, connection instanceof SslConnection);
    RedisConnection opened =
        new RedisConnection(
            new ClientSocket(
                connection,
                raw,
                context.metrics().statistics(),
                settings.encrypted().map(HttpsSettings::identity)),
            protocol.context(),
            announcer,
            session,
            () -> clients.remove(session));
    clients.add(opened);
    context.metrics().statistics().connected();
    opened.start();
  }

  private static Optional<SSLSession> handshake(StreamConnection connection) {
    return connection instanceof SslConnection
        ? Optional.ofNullable(((SslConnection) connection).getSslSession())
        : Optional.empty();
  }

  /** The port of {@code kind} that {@link #start} bound, if there is one. */
  public OptionalInt port(Kind kind) {
    return ports.containsKey(kind) ? OptionalInt.of(ports.get(kind).number()) : OptionalInt.empty();
  }

  /** Closes the connections that are blocked on keys of a group that is {@code lost}. */
  public void closeBlocked(Predicate<String> lost) {
    for (Session session : clients.sessions()) {
      if (session.blockedCall().flatMap(BlockedCall::group).filter(lost).isPresent()) {
        clients.kill(session);
      }
    }
  }

  /**
   * Stops: no new connections; requests in flight get their replies, for at most {@code grace};
   * then everything closes. Blocks.
   */
  public void stop(Duration grace) throws InterruptedException {
    ports.values().forEach(ClientPorts.Port::close);
    clients.closeAll(grace);
  }
}
