package io.raftwood.server.config;

import static io.raftwood.server.config.Units.GIB;
import static io.raftwood.server.config.Units.MIB;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * This node's part in the cache.
 *
 * @param enabled whether it takes part
 * @param directory below which it keeps the cache, in memory; empty = a directory of this user's
 *     below {@code /dev/shm}
 * @param allowDisk whether the directory may be on a disk after all
 * @param maxBytes the byte budget of a cache group, set by the node that leads it
 */
public record CacheConfig(
    boolean enabled, Optional<Path> directory, boolean allowDisk, long maxBytes) {

  public static final Setting<Boolean> ENABLED =
      new Setting<>(
          "cache.enabled",
          SettingTypes.flag(),
          "true",
          "Whether this node may hold a replica of the cache. It forwards cache requests in any"
              + " case.");

  public static final Setting<Optional<Path>> DIRECTORY =
      new Setting<>(
          "cache.directory",
          SettingTypes.optionalPath(),
          "",
          "Directory for the cache, on tmpfs or ramfs; a node whose directory will not do does"
              + " not start. Empty = below /dev/shm; if that will not do, the node holds no"
              + " replica of the cache.");

  public static final Setting<Boolean> ALLOW_DISK =
      new Setting<>(
          "cache.allow-disk",
          SettingTypes.flag(),
          "false",
          "Allows a cache.directory on a disk: for tests, and for systems without tmpfs.");

  public static final Setting<Long> MAX_BYTES =
      new Setting<>(
          "cache.max-bytes",
          SettingTypes.bytes(MIB, 64 * GIB),
          "64MiB",
          "Bytes of names and values that the cache may hold; it evicts records before it is"
              + " full. Equal on all nodes. The directory's file system needs three times as"
              + " much, and 128 MiB.");

  /** All of them, in the order of the documentation. */
  static final List<Setting<?>> ALL = List.of(ENABLED, DIRECTORY, ALLOW_DISK, MAX_BYTES);

  /** Checks the ranges. */
  public CacheConfig {
    DIRECTORY.require(directory);
    MAX_BYTES.require(maxBytes);
  }
}
