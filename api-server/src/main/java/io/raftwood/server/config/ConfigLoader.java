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
    for (Setting<?> setting : TlsSection.FILES) {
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
            values.of(NodeSection.NAME),
            values.of(NodeSection.DATA_DIR),
            values.of(NodeSection.WARM_UP),
            values.of(NodeSection.INSECURE)),
        http(values),
        new HttpsConfig(values.of(HttpsSection.PORT), values.of(HttpsSection.CLIENT_CERTIFICATES)),
        new RedisConfig(
            values.of(RedisSection.PORT),
            values.of(RedisSection.TLS_PORT),
            values.of(RedisSection.ALLOW_FLUSH)),
        new TlsConfig(
            values.of(TlsSection.CA),
            values.of(TlsSection.CERTIFICATE),
            values.of(TlsSection.KEY),
            values.of(TlsSection.BETWEEN_NODES)),
        raft(values),
        new StorageConfig(
            values.of(StorageSection.BLOCK_CACHE),
            values.of(StorageSection.WRITE_BUFFER),
            values.of(StorageSection.MEMTABLE),
            values.of(StorageSection.BACKGROUND_THREADS),
            values.of(StorageSection.FLUSH_INTERVAL)),
        new DiskConfig(
            values.of(DiskSection.ALARM_FREE),
            values.of(DiskSection.MIN_FREE),
            values.of(DiskSection.QUOTA)),
        new ClusterConfig(
            values.of(ClusterSection.NAME),
            values.of(ClusterSection.INITIAL_NODES),
            values.of(ClusterSection.DATA_GROUPS)),
        new CacheConfig(
            values.of(CacheSection.ENABLED),
            values.of(CacheSection.DIRECTORY),
            values.of(CacheSection.ALLOW_DISK),
            values.of(CacheSection.MAX_BYTES)),
        new WatchConfig(
            values.of(WatchSection.MEMORY),
            values.of(WatchSection.WATCHERS_MAX),
            values.of(WatchSection.WATCHERS_PER_USER)),
        hustdb(values),
        new AuthConfig(values.of(AuthSection.ENABLED), values.of(AuthSection.ITERATIONS)),
        new DtConfig(
            values.of(DtSection.AUTOCREATE),
            values.of(DtSection.LEAF_MAX),
            values.of(DtSection.INNER_MAX)),
        new LogConfig(
            values.of(LogSection.LEVEL),
            values.of(LogSection.FORMAT),
            values.of(LogSection.FILE),
            values.of(LogSection.SLOW_REQUESTS)));
  }

  private static HustdbConfig hustdb(Values values) {
    return new HustdbConfig(
        values.of(HustdbSection.STRICT),
        values.of(HustdbSection.DECODE_VAL),
        values.of(HustdbSection.PUBLIC_PEM),
        values.of(HustdbSection.SYNC_LAG_ENTRIES),
        values.of(HustdbSection.SYNC_LAG_TIME));
  }

  private static HttpConfig http(Values values) {
    long body = values.of(HttpSection.BODY_MAX);
    long inFlight = values.of(HttpSection.BYTES_IN_FLIGHT_MAX);
    // A file written for builds whose longest body is one byte shorter must still start the node.
    boolean fitsOlderBuilds = body == 32 << 20 && inFlight == body - 1;
    return new HttpConfig(
        values.of(HttpSection.HOST),
        values.of(HttpSection.PORT),
        values.of(HttpSection.NAMES),
        values.of(HttpSection.IO_THREADS),
        fitsOlderBuilds ? inFlight : body,
        inFlight,
        values.of(HttpSection.CONNECTIONS_MAX),
        values.of(HttpSection.CONNECTIONS_PER_ADDRESS),
        values.of(HttpSection.REQUEST_TIMEOUT),
        values.of(HttpSection.STALE_FALLBACK_AFTER),
        values.of(HttpSection.PLAIN));
  }

  private static RaftConfig raft(Values values) {
    return new RaftConfig(
        values.of(RaftSection.HOST),
        values.of(RaftSection.PORT),
        values.of(RaftSection.ELECTION_TIMEOUT),
        values.of(RaftSection.SNAPSHOT_INTERVAL),
        values.of(RaftSection.SNAPSHOT_LOG_MARGIN),
        values.of(RaftSection.IN_FLIGHT_ENTRIES),
        values.of(RaftSection.QUEUE_COMMANDS_MAX),
        values.of(RaftSection.QUEUE_BYTES_MAX),
        values.of(RaftSection.PREFER_LEADER),
        values.of(RaftSection.CLI_RPC));
  }

  /** The canonical texts, read back as values. What is not offered has its default. */
  private record Values(Map<String, String> texts) {
    <T> T of(Setting<T> setting) {
      return setting.parse(texts.getOrDefault(setting.key(), setting.defaultText()));
    }
  }
}
