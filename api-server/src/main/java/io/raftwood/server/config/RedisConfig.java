package io.raftwood.server.config;

import java.util.List;

/**
 * The ports for clients of Redis, on the address of the HTTP port.
 *
 * @param port 1..65535; 0 = none
 * @param tlsPort the same over TLS; 0 = none
 * @param allowFlush whether a client may delete all keys at once
 */
public record RedisConfig(int port, int tlsPort, boolean allowFlush) {
  public static final Setting<Integer> PORT =
      new Setting<>(
          "redis.port",
          SettingTypes.integer(0, 65_535),
          "0",
          "Port for clients of Redis, on the address http.host; 0 = none. With http.plain: false it"
              + " serves this machine only.");

  public static final Setting<Integer> TLS_PORT =
      new Setting<>(
          "redis.tls-port",
          SettingTypes.integer(0, 65_535),
          "0",
          "The same over TLS; 0 = none. Needs tls.ca, tls.certificate and tls.key.");

  public static final Setting<Boolean> ALLOW_FLUSH =
      new Setting<>(
          "redis.allow-flush",
          SettingTypes.flag(),
          "false",
          "Whether FLUSHDB and FLUSHALL may delete all keys, also those written over HTTP.");

  /** All of them, in the order of the documentation. */
  static final List<Setting<?>> ALL = List.of(PORT, TLS_PORT, ALLOW_FLUSH);

  /** Checks the ranges. */
  public RedisConfig {
    PORT.require(port);
    TLS_PORT.require(tlsPort);
  }
}
