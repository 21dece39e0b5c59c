package io.raftwood.server.config;

import java.util.Optional;

/** The ports for clients of Redis, on the address of the HTTP port. */
public record RedisConfig(SettingValues values) {
  static final SettingSection SECTION = new SettingSection();

  public static final Setting<Integer> PORT =
      SECTION.add(
          "redis.port",
          SettingTypes.integer(0, 65_535),
          "0",
          "Port for Redis clients, on the address http.host; 0 = none. With http.plain: false it"
              + " serves this machine only.");

  public int port() {
    return values.get(PORT);
  }

  public static final Setting<Integer> TLS_PORT =
      SECTION.add(
          "redis.tls-port",
          SettingTypes.integer(0, 65_535),
          "0",
          "The same over TLS; 0 = none. Needs tls.ca, tls.certificate and tls.key.");

  public int tlsPort() {
    return values.get(TLS_PORT);
  }

  public static final Setting<Optional<Boolean>> ALLOW_FLUSH =
      SECTION.add(
          "redis.allow-flush",
          SettingTypes.optionalFlag(),
          "",
          "Whether FLUSHDB and FLUSHALL may delete keys. If unset, only FLUSHDB of databases 1 to 15"
              + " may: database 0 has the keys written over HTTP, too.");

  public static final Setting<Boolean> REDELIVER =
      SECTION.add(
          "redis.redeliver",
          SettingTypes.flag(),
          "true",
          "Whether an element goes back to its key if a blocking call has popped it and the"
              + " client's node has failed. It may then be delivered twice; with false it may be lost.");

  public boolean redeliver() {
    return values.get(REDELIVER);
  }

  public static final Setting<Boolean> CROSS_GROUP_WRITES =
      SECTION.add(
          "redis.cross-group-writes",
          SettingTypes.flag(),
          "false",
          "Whether MSET, and MULTI without WATCH, may use keys of several data groups. They are"
              + " then atomic only within each group.");

  public boolean crossGroupWrites() {
    return values.get(CROSS_GROUP_WRITES);
  }

  /** Whether clients may delete all keys of {@code database}. */
  public boolean mayFlush(int database) {
    return values.get(ALLOW_FLUSH).orElse(database != 0);
  }
}
