package io.raftwood.server.config;

import io.raftwood.memory.MemoryPlan;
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
 * RAFTWOOD_HTTPPORT}) of release 1.0.0; other {@code RAFTWOOD_} variables belong to other programs
 * and are left alone.
 */
public final class ConfigLoader {
  private static final String MEMORY_LIMIT = "RAFTWOOD_MEMORY_LIMIT";

  private final Map<String, GivenValue> given = new LinkedHashMap<>();
  private SettingValues values = SettingValues.DEFAULTS;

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
    loader.addMemoryLimit(environment.getOrDefault(MEMORY_LIMIT, ""));
    file.ifPresent(loader::addFile);
    loader.addEnvironment(environment);
    flags.forEach(loader::addFlag);
    return loader.resolve();
  }

  /** The launcher has converted the limit to bytes, and given a quarter of them to the heap. */
  private void addMemoryLimit(String bytes) {
    if (bytes.matches("[0-9]{1,13}")) {
      long limitMib = Long.parseLong(bytes) / Units.MIB;
      addShare(StorageConfig.BLOCK_CACHE, (limitMib - 1024) / 4, 64, 1 << 20);
      // Below 2 GiB, more would come out of the heap's reserve.
      addShare(StorageConfig.WRITE_BUFFER, limitMib < 2048 ? 0 : limitMib / 16, 64, 4096);
      addShare(
          WatchConfig.MEMORY,
          (limitMib - 384) / 16,
          8,
          MemoryPlan.WATCH_BUFFER.bytes() / Units.MIB);
    }
  }

  private void addShare(Setting<Long> setting, long mib, long least, long most) {
    String size = Math.min(Math.max(mib, least), most) + "MiB";
    given.put(setting.key(), new GivenValue(size, "environment " + MEMORY_LIMIT));
  }

  private void addFile(Path file) {
    given.putAll(YamlFile.read(file));
    // A node's configuration and certificates lie in one directory, which may be anywhere.
    for (Setting<?> setting : TlsConfig.FILES) {
      given.computeIfPresent(setting.key(), (key, value) -> value.besides(file));
    }
  }

  private void addEnvironment(Map<String, String> environment) {
    VariableNames names = new VariableNames(Settings.all());
    // Sorted, so that of several mistakes always the same one is reported.
    new TreeMap<>(environment)
        .forEach((variable, value) ->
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
    for (Setting<?> setting : Settings.all()) {
      resolved.add(resolve(setting));
    }
    return new LoadedConfig(ServerConfig.of(values), resolved);
  }

  private <T> ResolvedSetting resolve(Setting<T> setting) {
    GivenValue value = given.get(setting.key());
    if (value == null) {
      return new ResolvedSetting(setting, setting.defaultText(), ResolvedSetting.DEFAULT);
    }
    try {
      T parsed = setting.parse(value.text());
      values = values.with(setting, parsed);
      return new ResolvedSetting(setting, setting.type().format(parsed), value.origin());
    } catch (ConfigException e) {
      throw new ConfigException(value.origin() + ": " + e.getMessage(), e);
    }
  }
}
