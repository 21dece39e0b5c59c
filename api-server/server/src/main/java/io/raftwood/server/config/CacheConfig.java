package io.raftwood.server.config;

import static io.raftwood.server.config.Units.GIB;
import static io.raftwood.server.config.Units.MIB;

import java.nio.file.Path;
import java.util.Optional;

/** Settings of the cache on this node. */
public record CacheConfig(SettingValues values) {
  static final SettingSection SECTION = new SettingSection();

  public static final Setting<Boolean> ENABLED =
      SECTION.add(
          "cache.enabled",
          SettingTypes.flag(),
          "true",
          "Whether this node may hold a replica of the cache. It forwards cache requests in any"
              + " case.");

  public boolean enabled() {
    return values.get(ENABLED);
  }

  public static final Setting<Optional<Path>> DIRECTORY =
      SECTION.add(
          "cache.directory",
          SettingTypes.optionalPath(),
          "",
          "Directory for the cache, on tmpfs or ramfs; the node does not start if it is"
              + " unsuitable. Empty = below /dev/shm; if that is unsuitable, the node holds no"
              + " replica of the cache.");

  public Optional<Path> directory() {
    return values.get(DIRECTORY);
  }

  public static final Setting<Boolean> ALLOW_DISK =
      SECTION.add(
          "cache.allow-disk",
          SettingTypes.flag(),
          "false",
          "Allows a cache.directory on a disk: for tests, and for systems without tmpfs.");

  public boolean allowDisk() {
    return values.get(ALLOW_DISK);
  }

  public static final Setting<Long> MAX_BYTES =
      SECTION.add(
          "cache.max-bytes",
          SettingTypes.bytes(MIB, 64 * GIB),
          "64MiB",
          "Bytes of names and values that the cache may hold; it evicts records before it is"
              + " full. Must be the same on all nodes. The directory's file system needs three"
              + " times as much, and 128 MiB.");

  public long maxBytes() {
    return values.get(MAX_BYTES);
  }
}
