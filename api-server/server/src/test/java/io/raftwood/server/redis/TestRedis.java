package io.raftwood.server.redis;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.TestCertificates;
import io.raftwood.kv.redis.ExpiryCounts;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.server.client.settings.HttpsSettings;
import io.raftwood.server.gateway.RedisGateway;
import io.raftwood.server.http.TestHttpSettings;
import io.raftwood.server.http.TestServer;
import io.raftwood.server.redis.cluster.ClusterPort;
import io.raftwood.server.redis.command.SyncCommands;
import io.raftwood.server.redis.connection.RedisContext;
import io.raftwood.server.redis.sentinel.MasterElection;
import io.raftwood.server.redis.sentinel.SentinelPort;
import io.raftwood.server.redis.session.NodeView;
import io.raftwood.server.redis.session.Session;
import io.raftwood.tls.ClientContext;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;

/** A port for clients of Redis on the loopback address, over a store in memory. */
public final class TestRedis implements AutoCloseable {
  final FakeRedisStore store = new FakeRedisStore();
  public final TestServer http;
  public final PrometheusRegistry registry = new PrometheusRegistry();
  final ExpiryCounts expired = new ExpiryCounts();
  final AtomicLong nanos = new AtomicLong();
  final MasterElection election = new MasterElection("n1", Duration.ofSeconds(3), nanos::get);
  final Map<String, String> zones = new ConcurrentHashMap<>();
  private final RedisEndpoint endpoint;
  private volatile boolean ready = true;
  private volatile boolean cutOff;

  private volatile Set<String> heard = Set.of();

  /** Under the rules of {@code settings}. */
  public TestRedis(TestHttpSettings settings) throws IOException {
    this(settings, Optional.empty());
  }

  /** With a port for TLS, too. */
  TestRedis(TestHttpSettings settings, Optional<HttpsSettings> encrypted) throws IOException {
    this(settings, encrypted, Optional.empty());
  }

  /** Over {@code real} instead of {@link #store}. */
  public TestRedis(TestHttpSettings settings, RedisStore real) throws IOException {
    this(settings, new TestBackend(real));
  }

  TestRedis(TestHttpSettings settings, TestBackend real) throws IOException {
    this(settings, Optional.empty(), Optional.of(real));
  }

  TestRedis(
      TestHttpSettings settings, Optional<HttpsSettings> encrypted, Optional<TestBackend> real)
      throws IOException {
    this(new TestServer(settings), encrypted, real);
  }

  /** Over the real state machines, which {@link #http} serves too. */
  static TestRedis inMemory(TestHttpSettings settings) throws IOException {
    TestServer http = new TestServer(settings);
    return new TestRedis(http, Optional.empty(), Optional.of(new TestBackend(http.redis)));
  }

  private TestRedis(TestServer http, Optional<HttpsSettings> encrypted, Optional<TestBackend> real)
      throws IOException {
    this.http = http;
    TestBackend backend = real.orElseGet(() -> new TestBackend(store));
    RedisSettings.Ports ports = new RedisSettings.Ports(OptionalInt.of(0), encrypted);
    endpoint =
        new RedisEndpoint(
            new RedisSettings("127.0.0.1", ports, ports, ports, "1.2.3"),
            http.shared(),
            backend.build(store::bundle),
            backend.pushes(),
            new NodeView(() -> ready, () -> cutOff, () -> heard, expired),
            registry);
    http.serveRedis(new RedisGateway(endpoint));
    endpoint.start(
        new SentinelPort(election, "mymaster"),
        new ClusterPort(
            election, "n1", node -> Optional.ofNullable(zones.get(node)), backend.voters()));
  }

  void serveSync(SyncCommands.Source files) {
    endpoint.serveSync(files);
  }

  RedisContext context() {
    return endpoint.context();
  }

  public int port() {
    return endpoint.port(RedisEndpoint.Kind.REDIS).orElseThrow();
  }

  int encryptedPort() {
    return endpoint.port(RedisEndpoint.Kind.REDIS_TLS).orElseThrow();
  }

  int port(RedisEndpoint.Kind kind) {
    return endpoint.port(kind).orElseThrow();
  }

  /** From now on the node reaches no leader. */
  void isCutOff() {
    cutOff = true;
  }

  /** From now on the node cannot serve clients. */
  void isNotReady() {
    ready = false;
  }

  /** From now on the node hears from {@code nodes}. */
  public void hears(String... nodes) {
    heard = Set.of(nodes);
  }

  public RespClient connect() throws IOException {
    return new RespClient(port());
  }

  /** A client of a port for TLS, if that has the certificate of {@code n1}. */
  RespClient connectEncrypted(RedisEndpoint.Kind kind) throws IOException {
    return new RespClient(
        ClientContext.of(
                Optional.of(TestCertificates.node("n1").ca()), Optional.empty(), Optional.empty())
            .getSocketFactory()
            .createSocket(InetAddress.getLoopbackAddress(), port(kind)));
  }

  /** Returns once the I/O thread of {@code client} is blocked until {@code end} completes. */
  public void occupyIoThread(RespClient client, CompletableFuture<Void> end) throws IOException {
    long id = Long.parseLong(client.ask("CLIENT", "ID").substring(1).strip());
    CompletableFuture<Void> begun = new CompletableFuture<>();
    Executor thread =
        sessions().stream()
            .filter(session -> session.id() == id)
            .findAny()
            .orElseThrow()
            .executor();
    thread.execute(() -> {
      begun.complete(null);
      end.join();
    });
    begun.join();
  }

  void stop() throws InterruptedException {
    stop(Duration.ofSeconds(10));
  }

  void stop(Duration grace) throws InterruptedException {
    endpoint.stop(grace);
  }

  /** What a node's ticker does. */
  void reviewUsers() {
    endpoint.clients().reviewUsers();
  }

  Collection<Session> sessions() {
    return endpoint.clients().sessions();
  }

  /** Stops on another thread, with more time for the clients than any test needs. */
  Future<Void> beginStop() {
    FutureTask<Void> stop =
        new FutureTask<>(() -> {
          endpoint.stop(Duration.ofMinutes(2));
          return null;
        });
    new Thread(stop).start();
    return stop;
  }

  @Override
  public void close() {
    try {
      endpoint.stop(Duration.ofMillis(200));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    http.close();
  }
}
