package io.raftwood.server.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Merges the sources of a configuration, of rising precedence: defaults, file, environment, flags.
 *
 * <p>A key that no setting has is an error, in the file, in a flag, and in a variable whose name
 * begins with a section's ({@code RAFTWOOD_HTTP_}) or resembles a setting's ({@code
 * RAFTWOOD_HTTPPORT}); other {@code RAFTWOOD_} variables belong to somebody else and are left
 * alone.
 */
public final class ConfigLoader {
  private final Map<String, GivenValue> given = new LinkedHashMap<>();

  private ConfigLoader() {}

  /**
   * Merges and checks.
   *
   * @param file the YAML file, if any
   * @param environment the process environment, or what stands for it
   * @param flags {@code key=value} each; of two with one key the later wins
   * @throws ConfigException on the first thing that cannot be used
   */
  public static LoadedConfig load(
      Optional<Path> file, Map<String, String> environment, List<String> flags) {
    ConfigLoader loader = new ConfigLoader();
    file.ifPresent(loader::addFile);
    loader.addEnvironment(environment);
    flags.forEach(loader::addFlag);
    return loader.resolve();
  }

  private void addFile(Path file) {
    given.putAll(YamlFile.read(file));
    // A node's configuration and certificates lie in one directory, which may be anywhere.
    for (Setting<?> setting : TlsConfig.FILES) {
      given.computeIfPresent(setting.key(), (key, value) -> value.besides(file));
    }
  }

  private void addEnvironment(Map<String, String> environment) {
    VariableNames names = new VariableNames();
    // Sorted, so that of several mistakes always the same one is reported.
    new TreeMap<>(environment)
        .forEach(
            (variable, value) ->
                names
                    .key(variable, value)
                    .ifPresent(
                        key -> given.put(key, new GivenValue(value, "environment " + variable))));
  }

  private void addFlag(String flag) {
    int equals = flag.indexOf('=');
    if (equals < 1) {
      throw new ConfigException("--set " + flag + ": not key=value");
    }
    String key = flag.substring(0, equals).strip();
    if (Settings.find(key).isEmpty()) {
      List<String> known = Settings.all().stream().<String>map(Setting::key).toList();
      throw new ConfigException(
          "--set: unknown key '" + key + "'" + KeySuggestion.forKey(key, known));
    }
    given.put(key, new GivenValue(flag.substring(equals + 1).strip(), "--set"));
  }

  private LoadedConfig resolve() {
    List<ResolvedSetting> resolved = new ArrayList<>();
    Map<String, String> texts = new LinkedHashMap<>();
    for (Setting<?> setting : Settings.all()) {
      ResolvedSetting one = resolve(setting);
      resolved.add(one);
      texts.put(setting.key(), one.text());
    }
    return new LoadedConfig(bind(texts), resolved);
  }

  private <T> ResolvedSetting resolve(Setting<T> setting) {
    GivenValue value = given.get(setting.key());
    if (value == null) {
      return new ResolvedSetting(setting, setting.defaultText(), ResolvedSetting.DEFAULT);
    }
    try {
      String canonical = setting.type().format(setting.parse(value.text()));
      return new ResolvedSetting(setting, canonical, value.origin());
    } catch (ConfigException e) {
      throw new ConfigException(value.origin() + ": " + e.getMessage(), e);
    }
  }

  private static ServerConfig bind(Map<String, String> texts) {
    Values values = new Values(texts);
    return new ServerConfig(
        new NodeConfig(
            values.of(NodeConfig.NAME),
            values.of(NodeConfig.DATA_DIR),
            values.of(NodeConfig.WARM_UP),
            values.of(NodeConfig.INSECURE)),
        http(values),
        new HttpsConfig(values.of(HttpsConfig.PORT), values.of(HttpsConfig.CLIENT_CERTIFICATES)),
        new RedisConfig(
            values.of(RedisConfig.PORT),
            values.of(RedisConfig.TLS_PORT),
            values.of(RedisConfig.ALLOW_FLUSH)),
        new TlsConfig(
            values.of(TlsConfig.CA),
            values.of(TlsConfig.CERTIFICATE),
            values.of(TlsConfig.KEY),
            values.of(TlsConfig.BETWEEN_NODES),
            new ClientPortsConfig(
                values.of(ClientPortsConfig.CA),
                values.of(ClientPortsConfig.CERTIFICATE),
                values.of(ClientPortsConfig.KEY))),
        raft(values),
        new StorageConfig(
            values.of(StorageConfig.BLOCK_CACHE),
            values.of(StorageConfig.WRITE_BUFFER),
            values.of(StorageConfig.MEMTABLE),
            values.of(StorageConfig.BACKGROUND_THREADS),
            values.of(StorageConfig.FLUSH_INTERVAL)),
        new DiskConfig(
            values.of(DiskConfig.ALARM_FREE),
            values.of(DiskConfig.MIN_FREE),
            values.of(DiskConfig.QUOTA)),
        new ClusterConfig(
            values.of(ClusterConfig.NAME),
            values.of(ClusterConfig.INITIAL_NODES),
            values.of(ClusterConfig.DATA_GROUPS)),
        new CacheConfig(
            values.of(CacheConfig.ENABLED),
            values.of(CacheConfig.DIRECTORY),
            values.of(CacheConfig.ALLOW_DISK),
            values.of(CacheConfig.MAX_BYTES)),
        new WatchConfig(
            values.of(WatchConfig.MEMORY),
            values.of(WatchConfig.WATCHERS_MAX),
            values.of(WatchConfig.WATCHERS_PER_USER)),
        hustdb(values),
        new AuthConfig(values.of(AuthConfig.ENABLED), values.of(AuthConfig.ITERATIONS)),
        new DtConfig(
            values.of(DtConfig.AUTOCREATE),
            values.of(DtConfig.LEAF_MAX),
            values.of(DtConfig.INNER_MAX)),
        new LogConfig(
            values.of(LogConfig.LEVEL),
            values.of(LogConfig.FORMAT),
            values.of(LogConfig.FILE),
            values.of(LogConfig.SLOW_REQUESTS)));
  }

  private static HustdbConfig hustdb(Values values) {
    return new HustdbConfig(
        values.of(HustdbConfig.STRICT),
        values.of(HustdbConfig.DECODE_VAL),
        values.of(HustdbConfig.PUBLIC_PEM),
        values.of(HustdbConfig.SYNC_LAG_ENTRIES),
        values.of(HustdbConfig.SYNC_LAG_TIME));
  }

  private static HttpConfig http(Values values) {
    long body = values.of(HttpConfig.BODY_MAX);
    long inFlight = values.of(HttpConfig.BYTES_IN_FLIGHT_MAX);
    // A file written for builds whose longest body is one byte shorter must still start the node.
    boolean fitsOlderBuilds = body == 32 << 20 && inFlight == body - 1;
    return new HttpConfig(
        values.of(HttpConfig.HOST),
        values.of(HttpConfig.PORT),
        values.of(HttpConfig.NAMES),
        values.of(HttpConfig.IO_THREADS),
        fitsOlderBuilds ? inFlight : body,
        inFlight,
        values.of(HttpConfig.CONNECTIONS_MAX),
        values.of(HttpConfig.CONNECTIONS_PER_ADDRESS),
        values.of(HttpConfig.REQUEST_TIMEOUT),
        values.of(HttpConfig.STALE_FALLBACK_AFTER),
        values.of(HttpConfig.PLAIN));
  }

  private static RaftConfig raft(Values values) {
    return new RaftConfig(
        values.of(RaftConfig.HOST),
        values.of(RaftConfig.PORT),
        values.of(RaftConfig.ELECTION_TIMEOUT),
        values.of(RaftConfig.SNAPSHOT_INTERVAL),
        values.of(RaftConfig.SNAPSHOT_LOG_MARGIN),
        values.of(RaftConfig.IN_FLIGHT_ENTRIES),
        values.of(RaftConfig.QUEUE_COMMANDS_MAX),
        values.of(RaftConfig.QUEUE_BYTES_MAX),
        values.of(RaftConfig.PREFER_LEADER),
        values.of(RaftConfig.CLI_RPC),
        values.of(RaftConfig.TIME_STEP_MAX));
  }

  /** The canonical texts, read back as values. What is not offered has its default. */
  private record Values(Map<String, String> texts) {
    <T> T of(Setting<T> setting) {
      return setting.parse(texts.getOrDefault(setting.key(), setting.defaultText()));
    }
  }
}
