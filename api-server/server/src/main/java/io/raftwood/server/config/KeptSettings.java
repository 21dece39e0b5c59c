package io.raftwood.server.config;

import io.raftwood.bytes.IoErrors;
import io.raftwood.storage.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The settings whose defaults would delete or expose something. A node notes them in its data
 * directory, so that a start that leaves one out goes on with its last value.
 */
public final class KeptSettings {
  /** The name of the file in the data directory. */
  public static final String FILE = "kept-settings";

  private static final List<Rule> RULES =
      List.of(
          new Rule(HistoryConfig.RETENTION, config -> config.history().enabled()),
          new Rule(HistoryConfig.MAX_BYTES, config -> compare(config, HistoryConfig.MAX_BYTES) > 0),
          // The disk alarm drops all history.
          new Rule(DiskConfig.ALARM_FREE, KeptSettings::alarmsLateWithHistory),
          new Rule(DiskConfig.MIN_FREE, KeptSettings::alarmsLateWithHistory),
          new Rule(AuthConfig.ENABLED, config -> config.auth().enabled()),
          new Rule(
              RedisConfig.ALLOW_FLUSH,
              config -> !config.node().values().get(RedisConfig.ALLOW_FLUSH).orElse(true)),
          new Rule(
              RaftConfig.TIME_STEP_MAX, config -> compare(config, RaftConfig.TIME_STEP_MAX) < 0),
          new Rule(ClusterConfig.LEVEL_RAISE_DELAY, KeptSettings::raisesLate));

  /** A setting is kept only while its value {@code protects} more than its default does. */
  private record Rule(Setting<?> setting, Predicate<ServerConfig> protects) {}

  private KeptSettings() {}

  private static <T extends Comparable<T>> int compare(ServerConfig config, Setting<T> setting) {
    return config.node().values().get(setting).compareTo(setting.defaultValue());
  }

  private static boolean alarmsLateWithHistory(ServerConfig config) {
    return config.history().enabled() && compare(config, DiskConfig.ALARM_FREE) < 0;
  }

  private static boolean raisesLate(ServerConfig config) {
    var usual = ClusterConfig.LEVEL_RAISE_DELAY.defaultValue().orElseThrow();
    return config.cluster().levelRaiseDelay().map(delay -> delay.compareTo(usual) > 0).orElse(true);
  }

  /** The values of the last start in {@code dataDir}, by key. */
  static Map<String, GivenValue> read(Path dataDir) {
    Path file = dataDir.resolve(FILE);
    Map<String, GivenValue> values = new HashMap<>();
    if (!Files.isReadable(file)) {
      // Another user may check a configuration. A node that cannot read the file fails in write.
      return values;
    }
    try {
      text(file)
          .lines()
          .map(line -> line.split("=", 2))
          .filter(parts -> parts.length == 2)
          .forEach(parts -> values.put(parts[0], new GivenValue(parts[1], file.toString())));
    } catch (IOException e) {
      throw new ConfigException("cannot read " + IoErrors.describe(file, e), e);
    }
    return values;
  }

  /** Notes the values of this start. The node must hold the lock of its data directory. */
  public static void write(LoadedConfig loaded) throws IOException {
    Path file = loaded.config().node().dataDir().resolve(FILE);
    String text =
        RULES.stream()
            .filter(rule -> rule.protects.test(loaded.config()))
            .map(rule -> rule.setting.key() + "=" + loaded.resolved(rule.setting).text() + "\n")
            .collect(Collectors.joining());
    if (!text.equals(text(file))) {
      DurableFiles.write(file, text.getBytes(StandardCharsets.UTF_8));
    }
  }

  private static String text(Path file) throws IOException {
    return Files.exists(file) ? Files.readString(file) : "";
  }
}
