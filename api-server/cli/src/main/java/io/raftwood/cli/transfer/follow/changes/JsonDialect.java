package io.raftwood.cli.transfer.follow.changes;

import java.util.Optional;
import java.util.function.ToLongFunction;

/** The versions of JSON modules that mean the same by their commands. The names are stored. */
public enum JsonDialect {
  REDIS_JSON_2("RedisJSON 2"),
  REDIS_8("this version of RedisJSON"),
  /** The one that the cluster has itself. */
  REDIS_8_8("RedisJSON 8.8"),
  VALKEY("valkey-json"),
  UNKNOWN("the source's JSON module, which is unknown or has changed");

  private final String label;

  JsonDialect(String label) {
    this.label = label;
  }

  /** By the {@code versions} of modules, which is 0 for one that is not loaded. */
  public static Optional<JsonDialect> of(ToLongFunction<String> versions) {
    long valkey = versions.applyAsLong("json");
    if (valkey > 0) {
      return Optional.of(valkey / 100 == 100 || valkey / 100 == 101 ? VALKEY : UNKNOWN);
    }
    return Optional.of(versions.applyAsLong("ReJSON"))
        .filter(version -> version > 0)
        .map(JsonDialect::ofRedisJson);
  }

  private static JsonDialect ofRedisJson(long version) {
    return switch ((int) (version / 100)) {
      // Only this branch of version 2 has taken over that an emptied document is deleted.
      case 204 -> version < 20_418 ? REDIS_JSON_2 : REDIS_8;
      case 206, 208 -> REDIS_JSON_2;
      case 800, 802, 804, 806, 810, 812 -> REDIS_8;
      case 808 -> REDIS_8_8;
      default -> UNKNOWN;
    };
  }

  String label() {
    return label;
  }
}
