package io.raftwood.server.config;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The table of all settings: the single source for the loader, {@code config print}, {@code
 * docs/reference/configuration.md} and the tests of the defaults. The settings are declared in the
 * record of each section of the configuration file.
 */
public final class Settings {
  private static final List<Setting<?>> ALL =
      Stream.of(
              NodeConfig.SECTION,
              HttpConfig.SECTION,
              HttpsConfig.SECTION,
              RedisConfig.SECTION,
              TlsConfig.SECTION,
              ClientPortsConfig.SECTION,
              RaftConfig.SECTION,
              StorageConfig.SECTION,
              DiskConfig.SECTION,
              HistoryConfig.SECTION,
              ClusterConfig.SECTION,
              CacheConfig.SECTION,
              WatchConfig.SECTION,
              HustdbConfig.SECTION,
              AuthConfig.SECTION,
              DtConfig.SECTION,
              LogConfig.SECTION)
          .flatMap(SettingSection::settings)
          .toList();

  private Settings() {}

  /** All settings, in the order of the documentation. */
  public static List<Setting<?>> all() {
    return ALL;
  }

  public static Optional<Setting<?>> find(String key) {
    for (Setting<?> setting : ALL) {
      if (setting.key().equals(key)) {
        return Optional.of(setting);
      }
    }
    return Optional.empty();
  }
}
