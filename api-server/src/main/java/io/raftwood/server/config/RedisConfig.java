package io.raftwood.server.config;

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

  public static final Setting<Boolean> ALLOW_FLUSH =
      SECTION.add(
          "redis.allow-flush",
          SettingTypes.flag(),
          "false",
          "Whether FLUSHDB and FLUSHALL may delete all keys, also those written over HTTP.");

  public boolean allowFlush() {
    return values.get(ALLOW_FLUSH);
  }
}
