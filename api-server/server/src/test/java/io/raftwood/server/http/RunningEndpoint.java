package io.raftwood.server.http;

import io.raftwood.bytes.Bytes;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.ClientKey;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.RequestOptions;
import io.raftwood.server.client.settings.HustdbDialect;
import io.raftwood.server.client.settings.TreeSettings;
import io.raftwood.tree.model.Fanout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** A {@link TestServer} for tests of clients in other packages. */
public final class RunningEndpoint implements AutoCloseable {
  private final TestServer server;

  private RunningEndpoint(TestServer server) {
    this.server = server;
    server.hasLevel(FeatureLevel.NEWEST);
  }

  /** One in default mode. */
  public static RunningEndpoint start() throws IOException {
    return new RunningEndpoint(new TestServer(TestServer.settings()));
  }

  /** One that carries out transactions. */
  public static RunningEndpoint withTransactions() throws IOException {
    return new RunningEndpoint(new TestServer(TestServer.settings(), new OneReplica()::in));
  }

  /** One in strict mode. */
  public static RunningEndpoint strict() throws IOException {
    return new RunningEndpoint(new TestServer(TestServer.settings().with(HustdbDialect.STRICT)));
  }

  /** One whose trees have at most four entries or children in a node. */
  public static RunningEndpoint withSmallNodes() throws IOException {
    TreeSettings trees = new TreeSettings(false, new Fanout(4, 4));
    return new RunningEndpoint(new TestServer(TestServer.settings().with(trees)));
  }

  /** One that asks for passwords, and keeps its setup token in {@code directory}. */
  public static RunningEndpoint withPasswords(Path directory) throws IOException {
    return new RunningEndpoint(new TestServer(TestServer.settings().withSetupIn(directory)));
  }

  /** One with a port for TLS, where client certificates stand for users; it asks for them. */
  public static RunningEndpoint encrypted(Path directory) throws IOException {
    return new RunningEndpoint(
        new TestServer(TestServer.settings().withSetupIn(directory).with(TestServer.https(true))));
  }

  /** Where it speaks plain HTTP, as {@code host:port}. */
  public String plainAddress() {
    return "127.0.0.1:" + server.endpoint.port();
  }

  /** {@code host:port}. */
  public String address() {
    return "127.0.0.1:" + server.port();
  }

  /** From now on the cluster map says that it is n2. */
  public void becomeSecondNode() {
    server.admin.hosts(server.port() - 2);
    votesAlone("n2");
  }

  /** From now on {@code node}, n1 or n2, is the only voter, whatever the cluster map wants. */
  public void votesAlone(String node) {
    server.admin.votesAlone(node);
  }

  /** From now on every request fails with {@code exception}. */
  public void failWith(RuntimeException exception) {
    server.store.failWith(exception);
  }

  /** After so many requests more, every one on trees fails with {@code exception}. */
  public void failTreesAfter(int requests, RuntimeException exception) {
    server.trees.failAfter(requests, exception);
  }

  /** The options of the last request on trees. */
  public RequestOptions lastTreeOptions() {
    return server.trees.lastOptions();
  }

  /** From now on reads are marked stale. */
  public void respondStale() {
    server.store.respondStale();
  }

  /** From now on the cluster map says that node n1 is this one. */
  public void isListed() {
    server.admin.hosts(server.port() - 1);
  }

  /** From now on the cluster map names closed ports, not those of a developer's own cluster. */
  public void listClosedPorts() {
    server.admin.hosts(0);
  }

  /** From now on {@code node}, n1 or n2, does not answer peer reads. */
  public void stop(String node) {
    server.groups.stop(node);
  }

  /** From now on writes happen on one of the two replicas only: 0 or 1. */
  public void onlyOn(int replica) {
    server.store.onlyOn(replica);
  }

  /** From now on writes happen on both replicas again. */
  public void onBoth() {
    server.store.onBoth();
  }

  /** Replicated time goes on. */
  public void passTime(long millis) {
    server.store.passTime(millis);
  }

  /** Sets a key in the store that Redis' commands use, which is another than that of records. */
  public void setInRedis(String key) {
    server.redis.call("SET", key, "v");
  }

  /** The value of a key. */
  public Optional<Bytes> value(Bytes key) {
    return server.store.value(key);
  }

  /** The idempotency key of the last request. */
  public Optional<Bytes> lastIdempotencyKey() {
    return ClientKey.of(lastOptions().idempotencyKey()).map(ClientKey::name);
  }

  /** The consistency that the last request asked for. */
  public ReadConsistency lastConsistency() {
    return lastOptions().consistency();
  }

  private RequestOptions lastOptions() {
    return server.store.lastOptions();
  }

  /** From now on the cluster has this feature level. */
  public void hasLevel(int level) {
    server.admin.hasLevel(level);
  }

  @Override
  public void close() {
    server.close();
  }
}
