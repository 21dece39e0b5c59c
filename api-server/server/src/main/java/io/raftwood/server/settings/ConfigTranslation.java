package io.raftwood.server.settings;

import io.raftwood.cluster.formation.FormationPlan;
import io.raftwood.membership.report.VoterLag;
import io.raftwood.peer.NodeAddress;
import io.raftwood.raft.DiskThresholds;
import io.raftwood.raft.ProposalSettings;
import io.raftwood.raft.SnapshotSettings;
import io.raftwood.raft.jraft.JRaftGroupSettings;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.client.settings.HttpLimits;
import io.raftwood.server.client.settings.HttpSettings;
import io.raftwood.server.client.settings.HttpTimeouts;
import io.raftwood.server.client.settings.HttpsSettings;
import io.raftwood.server.client.settings.HustdbDialect;
import io.raftwood.server.client.settings.TreeSettings;
import io.raftwood.server.client.settings.WatchSettings;
import io.raftwood.server.config.BetweenNodes;
import io.raftwood.server.config.ClientPortsConfig;
import io.raftwood.server.config.DiskConfig;
import io.raftwood.server.config.Endpoint;
import io.raftwood.server.config.HttpConfig;
import io.raftwood.server.config.HustdbConfig;
import io.raftwood.server.config.RaftConfig;
import io.raftwood.server.config.RedisConfig;
import io.raftwood.server.config.ServerConfig;
import io.raftwood.server.config.Setting;
import io.raftwood.server.config.StorageConfig;
import io.raftwood.server.config.TlsConfig;
import io.raftwood.server.config.WatchConfig;
import io.raftwood.server.redis.RedisSettings;
import io.raftwood.storage.rocksdb.RocksDbSettings;
import io.raftwood.tls.BadCertificateException;
import io.raftwood.tls.TlsFiles;
import io.raftwood.tls.TlsIdentity;
import io.raftwood.tree.model.Fanout;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates the operator's configuration into the settings of each component. */
public final class ConfigTranslation {
  private static final long CACHE_SNAPSHOT_LOG_BYTES = 32L << 20;

  private ConfigTranslation() {}

  /** Two I/O threads on two processors wake each other: a put and a get cost a seventh more. */
  private static int ioThreads() {
    return Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
  }

  public static HttpSettings http(ServerConfig config, Optional<TlsIdentity> identity) {
    HttpConfig http = config.http();
    HttpLimits limits = HttpLimits.DEFAULT;
    HttpTimeouts timeouts = HttpTimeouts.DEFAULT;
    return new HttpSettings(
        http.plainHost(),
        http.port(),
        http.ioThreads() > 0 ? http.ioThreads() : ioThreads(),
        new HttpLimits(
            limits.headBytesMax(),
            limits.headersMax(),
            limits.parametersMax(),
            limits.keyBytesMax(),
            Math.toIntExact(http.bodyMax()),
            http.bytesInFlightMax(),
            http.connectionsMax(),
            perAddress(http)),
        new HttpTimeouts(
            timeouts.head(),
            timeouts.keepAlive(),
            http.requestTimeout(),
            timeouts.stall(),
            timeouts.write(),
            timeouts.linger()),
        new HustdbDialect(config.hustdb().strict(), config.hustdb().decodeVal()),
        new TreeSettings(
            config.dt().autocreate(), new Fanout(config.dt().leafMax(), config.dt().innerMax())),
        new AccessSettings(
            config.auth().enabled(),
            config.auth().iterations(),
            config.hustdb().publicPem().map(PublicPem::read),
            names(config),
            Optional.of(config.node().dataDir())
                .filter(_ -> config.auth().adminPasswordFile().isEmpty())),
        config.log().slowRequests(),
        identity
            .filter(own -> config.https().port() > 0)
            .map(own -> encrypted(config, own, config.https().port())),
        watch(config.watch()));
  }

  private static WatchSettings watch(WatchConfig watch) {
    int max = watch.watchersMax();
    int given = watch.watchersPerUser();
    WatchSettings fixed = WatchSettings.DEFAULT;
    return new WatchSettings(
        max, given > 0 ? given : max - max / 10, fixed.progress(), fixed.longValuesMax());
  }

  private static HttpsSettings encrypted(ServerConfig config, TlsIdentity identity, int port) {
    return new HttpsSettings(
        config.http().host(), port, identity.forClients(), config.https().clientCertificates());
  }

  /** The settings of the Redis ports, which follow the host and TLS settings of HTTP. */
  public static RedisSettings redis(ServerConfig config, Optional<TlsIdentity> identity) {
    return new RedisSettings(
        config.http().plainHost(),
        ports(config, identity, RedisConfig.PORT, RedisConfig.TLS_PORT),
        ports(config, identity, RedisConfig.SENTINEL_PORT, RedisConfig.SENTINEL_TLS_PORT),
        ports(config, identity, RedisConfig.CLUSTER_PORT, RedisConfig.CLUSTER_TLS_PORT),
        BuildVersion.text());
  }

  private static RedisSettings.Ports ports(
      ServerConfig config,
      Optional<TlsIdentity> identity,
      Setting<Integer> plain,
      Setting<Integer> tls) {
    RedisConfig redis = config.redis();
    return new RedisSettings.Ports(
        redis.bound(plain) > 0 ? OptionalInt.of(redis.bound(plain)) : OptionalInt.empty(),
        identity
            .filter(own -> redis.bound(tls) > 0)
            .map(own -> encrypted(config, own, redis.bound(tls))));
  }

  private static int perAddress(HttpConfig http) {
    int max = http.connectionsMax();
    int given = http.connectionsPerAddress();
    return given > 0 ? Math.min(given, max) : max - max / 10;
  }

  private static Set<String> names(ServerConfig config) {
    Stream<String> hosts = config.initialNodes().stream().map(node -> node.http().host());
    return Stream.of(hosts, config.http().names().stream(), Stream.of(config.http().host()))
        .flatMap(Function.identity())
        .collect(Collectors.toSet());
  }

  /**
   * The node's TLS identity and trusted CAs, if it has a certificate.
   *
   * @throws StartFailedException when a file cannot be used
   */
  public static Optional<TlsIdentity> identity(TlsConfig tls) {
    if (!tls.certified()) {
      return Optional.empty();
    }
    TlsFiles files =
        new TlsFiles(
            tls.ca().orElseThrow(), tls.certificate().orElseThrow(), tls.key().orElseThrow());
    ClientPortsConfig ports = tls.clientPorts();
    TlsFiles forClients =
        new TlsFiles(
            ports.ca().orElse(files.ca()),
            ports.certificate().orElse(files.certificate()),
            ports.key().orElse(files.key()));
    try {
      TlsIdentity own =
          tls.betweenNodes() == BetweenNodes.OFF
              ? TlsIdentity.loadServer(files)
              : TlsIdentity.load(files);
      return Optional.of(
          forClients.equals(files) ? own : own.withClients(TlsIdentity.loadServer(forClients)));
    } catch (BadCertificateException e) {
      throw new StartFailedException("tls: " + e.getMessage(), e);
    }
  }

  public static JRaftGroupSettings groups(RaftConfig raft, StorageConfig storage) {
    JRaftGroupSettings fixed = JRaftGroupSettings.DEFAULT;
    return new JRaftGroupSettings(
        raft.electionTimeout(),
        raft.snapshotInterval(),
        raft.snapshotLogMargin(),
        fixed.snapshotLogBytes(),
        fixed.catchUpMargin(),
        storage.flushInterval(),
        new ProposalSettings(
            raft.inFlightEntries(), fixed.proposals().fullEntryCommands(), raft.queueCommandsMax()),
        Optional.of(raft.timeStepMax()),
        new SnapshotSettings(
            raft.snapshotRate(), storage.scrubInterval(), fixed.snapshots().stallTimeout()),
        false);
  }

  /** The log of a cache group takes memory: a snapshot cuts it sooner. */
  public static JRaftGroupSettings cacheGroups(JRaftGroupSettings data) {
    return new JRaftGroupSettings(
        data.electionTimeout(),
        data.snapshotInterval(),
        data.snapshotLogMargin(),
        CACHE_SNAPSHOT_LOG_BYTES,
        data.catchUpMargin(),
        data.flushInterval(),
        data.proposals(),
        data.timeStepMax(),
        data.snapshots().withoutLogRetention(),
        true);
  }

  public static RocksDbSettings storage(StorageConfig storage) {
    return new RocksDbSettings(
        storage.blockCache(),
        storage.writeBuffer(),
        Math.min(storage.memtable(), storage.writeBuffer() / RocksDbSettings.MEMTABLES_MIN),
        storage.backgroundThreads(),
        storage.blobFiles());
  }

  public static DiskThresholds thresholds(DiskConfig disk) {
    return new DiskThresholds(disk.alarmFree(), disk.minFree(), disk.quota());
  }

  public static FormationPlan plan(ServerConfig config) {
    return new FormationPlan(
        config.cluster().dataGroups(),
        config.initialNodes().stream()
            .map(node ->
                new FormationPlan.Node(node.name(), address(node.http()), address(node.raft())))
            .toList());
  }

  public static VoterLag.Bounds lagBounds(HustdbConfig hustdb) {
    return new VoterLag.Bounds(hustdb.syncLagEntries(), hustdb.syncLagTime());
  }

  public static NodeAddress address(Endpoint endpoint) {
    return new NodeAddress(endpoint.host(), endpoint.port());
  }

  public static Duration staleAfter(ServerConfig config) {
    return config.http().staleFallbackAfter();
  }

  /** After this silence a dead leader usually has a successor; asking sooner does no harm. */
  public static Duration leaderSilence(ServerConfig config) {
    return config.raft().electionTimeout().plusMillis(500);
  }
}
