package io.raftwood.server.config;

import io.raftwood.memory.MemoryPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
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
  private final Optional<Path> file;

  /** The paths of the file, as they are written there. */
  private final Map<String, GivenValue> written = new HashMap<>();

  private SettingValues values = SettingValues.DEFAULTS;

  private ConfigLoader(Optional<Path> file, Map<String, String> environment, List<String> flags) {
    this.file = file;
    addMemoryLimit(environment.getOrDefault(MEMORY_LIMIT, ""));
    file.ifPresent(this::addFile);
    addEnvironment(environment);
    flags.forEach(this::addFlag);
  }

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
    return new ConfigLoader(file, environment, flags).resolve();
  }

  /**
   * Like {@link #load}, for a node of this machine: adds the {@link KeptSettings} of its data
   * directory, and refuses a path that would miss the node's files.
   */
  public static LoadedConfig loadNode(
      Optional<Path> file, Map<String, String> environment, List<String> flags) {
    ConfigLoader loader = new ConfigLoader(file, environment, flags);
    loader.refuseAmbiguousPaths();
    loader.resolve(NodeConfig.DATA_DIR);
    KeptSettings.read(loader.values.get(NodeConfig.DATA_DIR)).forEach(loader.given::putIfAbsent);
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
    // One file must mean one store, wherever the process is started.
    given.putIfAbsent(
        NodeConfig.DATA_DIR.key(),
        new GivenValue(NodeConfig.DATA_DIR.defaultText(), ResolvedSetting.DEFAULT));
    for (Setting<?> setting : Settings.all()) {
      GivenValue value = given.get(setting.key());
      if (setting.isPath() && value != null) {
        written.put(setting.key(), value);
        given.put(setting.key(), value.besides(file));
      }
    }
  }

  /**
   * Up to release 1.3.0 these paths started at the working directory. A node creates them if they
   * are missing, and would then serve an empty store, or with another password.
   */
  private void refuseAmbiguousPaths() {
    refuseAmbiguous(NodeConfig.DATA_DIR, "identity");
    refuseAmbiguous(AuthConfig.ADMIN_PASSWORD_FILE, "");
    refuseAmbiguous(AuthConfig.APP_PASSWORD_FILE, "");
  }

  /** The former place counts as used if it has {@code entry}; an empty one is the path itself. */
  private void refuseAmbiguous(Setting<?> setting, String entry) {
    GivenValue value = written.get(setting.key());
    GivenValue used = given.get(setting.key());
    if (value == null || value.text().isEmpty() || !used.origin().equals(value.origin())) {
      return;
    }
    resolve(setting);
    Path former = Path.of(value.text()).toAbsolutePath();
    if (Files.exists(former.resolve(entry)) && !isSameFile(former, Path.of(used.text()))) {
      throw new ConfigException(
          ("%s: %s '%s' starts at that file, and means %s; but there is a node's data in %s, below"
                  + " the working directory: write the absolute path of the one to use")
              .formatted(file.orElseThrow(), setting.key(), value.text(), used.text(), former));
    }
  }

  private static boolean isSameFile(Path one, Path other) {
    try {
      return Files.isSameFile(one, other);
    } catch (IOException e) {
      return false;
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
    return new LoadedConfig(ServerConfig.of(values), resolved, file);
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
