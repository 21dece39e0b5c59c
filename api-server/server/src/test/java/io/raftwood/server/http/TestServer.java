package io.raftwood.server.http;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.bytes.Bytes;
import io.raftwood.cache.ReplicatedCacheStore;
import io.raftwood.cluster.command.UsersCommand;
import io.raftwood.cluster.command.UsersCommand.UserRule;
import io.raftwood.cluster.user.PasswordHash;
import io.raftwood.cluster.user.Role;
import io.raftwood.cluster.user.UserChange;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestCertificates;
import io.raftwood.kv.compare.ReplicatedCompareStore;
import io.raftwood.kv.redis.ChannelSet;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.RequestOptions;
import io.raftwood.server.client.port.SharedContext;
import io.raftwood.server.client.settings.HttpTimeouts;
import io.raftwood.server.client.settings.HttpsSettings;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.Route;
import io.raftwood.server.http.hustdb.CacheService;
import io.raftwood.tls.ClientContext;
import io.raftwood.tls.TlsIdentity;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;

/** An endpoint on a free port of the loopback address, over a store in memory. */
public final class TestServer implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  public final FakeKvStore store = new FakeKvStore();
  public final InMemoryRedis redis = new InMemoryRedis();
  final FakeTreeStore trees = new FakeTreeStore();
  final FakeCacheStore cache = new FakeCacheStore();
  public final FakeAdmin admin = new FakeAdmin();
  final FakeKvGroups groups = new FakeKvGroups(store, admin);
  final FakeChanges changes = new FakeChanges(store);
  final RecordedDivergences divergences = new RecordedDivergences();
  final FakeBackups backups = new FakeBackups();
  final FakeBundle bundle = new FakeBundle();
  public final PrometheusRegistry registry = new PrometheusRegistry();
  final HttpEndpoint endpoint;
  private final int port;
  private final Optional<SocketFactory> encrypted;

  public TestServer(TestHttpSettings settings) throws IOException {
    this(settings, stores -> stores);
  }

  /** Serves what {@code choice} makes of the stores in memory. */
  public TestServer(TestHttpSettings settings, UnaryOperator<Stores> choice) throws IOException {
    encrypted = settings.build().https().map(https -> stranger().getSocketFactory());
    endpoint =
        new HttpEndpoint(
            settings.build(),
            choice.apply(
                new Stores(
                    _ ->
                        new DatabaseStores(
                            store, new ReplicatedCompareStore(groups, divergences), groups, trees),
                    new CacheService(
                        new ReplicatedCacheStore(cache), cache::lagging, () -> cache.off),
                    backups.backups(),
                    () -> bundle,
                    (owner, transaction, options) -> {
                      throw new AssertionError("a store in memory has none");
                    },
                    changes,
                    changes.events(),
                    redis)),
            admin,
            registry);
    endpoint.start();
    port = endpoint.encryptedPort().orElseGet(endpoint::port);
  }

  /** A client without a certificate. */
  private static SSLContext stranger() {
    return ClientContext.of(
        Optional.of(TestCertificates.node("n1").ca()), Optional.empty(), Optional.empty());
  }

  /** The usual time limits, but for a second for the whole request. */
  static HttpTimeouts briefly() {
    HttpTimeouts usual = HttpTimeouts.DEFAULT;
    return new HttpTimeouts(
        usual.head(),
        usual.keepAlive(),
        Duration.ofSeconds(1),
        usual.stall(),
        usual.write(),
        usual.linger());
  }

  public static TestHttpSettings settings() {
    return new TestHttpSettings();
  }

  /** Like {@link #settings}, but all connections share one I/O thread. */
  public static TestHttpSettings oneIoThread() {
    return settings().withIoThreads(1);
  }

  /** A port for TLS beside the plain one. */
  public static HttpsSettings https(boolean clientCertificates) {
    TlsIdentity node = TlsIdentity.load(TestCertificates.node("n1"));
    return new HttpsSettings("127.0.0.1", 0, node, clientCertificates);
  }

  /** Options of a write to the store past HTTP. */
  static RequestOptions direct() {
    return new RequestOptions(
        ReadConsistency.LEASE, false, Deadline.after(PATIENCE), Optional.empty(), Runnable::run);
  }

  /** There is a user from now on, or one with another password and other roles. */
  public void user(String name, String password, Role... roles) {
    PasswordHash hash =
        PasswordHash.of(Bytes.utf8(password), 1_000, Bytes.utf8("saltsaltsaltsalt"));
    admin.meta().propose(new UsersCommand.PutUser(UserRule.ANY, name, Set.of(roles), hash)).join();
  }

  /** From now on the user {@code name} has only {@code databases}. */
  public void confine(String name, DatabaseSet databases) {
    admin.meta().propose(new UsersCommand.ChangeUser(name, UserChange.of(databases))).join();
  }

  /** From now on the user {@code name} has only the channels of {@code patterns}. */
  public void confineToChannels(String name, String patterns) {
    UserChange change =
        new UserChange(
            Optional.empty(),
            Optional.empty(),
            Optional.of(ChannelSet.parse(patterns).orElseThrow()),
            false);
    admin.meta().propose(new UsersCommand.ChangeUser(name, change)).join();
  }

  public void remove(String name) {
    admin.meta().propose(new UsersCommand.RemoveUser(name)).join();
  }

  /** From now on the node has the present users only, as after a crash without a majority. */
  public void keepUsersUnconfirmed() {
    admin.meta().keepUsersUnconfirmed();
  }

  /** From now on the cluster has this feature level. */
  public void hasLevel(int level) {
    admin.hasLevel(level);
  }

  public Collection<Route> routes() {
    return endpoint.routes().plain().all();
  }

  /** What ports of other protocols share. */
  public SharedContext shared() {
    return endpoint.shared();
  }

  /** Has {@code handler} serve {@code POST /redis}. */
  public void serveRedis(Consumer<ApiExchange> handler) {
    endpoint.serveRedis(handler);
  }

  /** The port that {@link #connect} leads to. */
  public int port() {
    return port;
  }

  /** A connection: over TLS if the server has a port for it. */
  public RawClient connect() throws IOException {
    return encrypted.isEmpty()
        ? new RawClient(port)
        : new RawClient(encrypted.get().createSocket(InetAddress.getLoopbackAddress(), port));
  }

  /** One request on a connection of its own. */
  public RawClient.Response ask(String method, String target, String... headers)
      throws IOException {
    try (RawClient client = connect()) {
      return client.ask(method, target, headers);
    }
  }

  /** One request with a body on a connection of its own. */
  public RawClient.Response ask(String method, String target, byte[] body) throws IOException {
    try (RawClient client = connect()) {
      return client.ask(method, target, body);
    }
  }

  /**
   * The metrics once they show all of {@code lines}, or after ten seconds without. A request is
   * counted when its answer has left, which the client may be ahead of.
   */
  RawClient.Response metricsWith(String... lines) throws IOException {
    long end = System.nanoTime() + PATIENCE.toNanos();
    RawClient.Response metrics = ask("GET", "/metrics");
    while (!Stream.of(lines).allMatch(metrics.text()::contains) && System.nanoTime() < end) {
      metrics = ask("GET", "/metrics");
    }
    return metrics;
  }

  /** Waits for {@code condition}, at most ten seconds. */
  public static void await(String what, BooleanSupplier condition) {
    long end = System.nanoTime() + PATIENCE.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > end) {
        throw new AssertionError("not within " + PATIENCE + ": " + what);
      }
      Thread.onSpinWait();
    }
  }

  @Override
  public void close() {
    try {
      endpoint.stop(Duration.ofMillis(200));
      changes.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
