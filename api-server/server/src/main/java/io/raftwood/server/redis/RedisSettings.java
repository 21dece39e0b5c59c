package io.raftwood.server.redis;

import io.raftwood.server.client.settings.HttpsSettings;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Settings of the Redis ports.
 *
 * @param host address to bind; a host name or an IP address
 * @param version of this build
 */
public record RedisSettings(
    String host, Ports redis, Ports sentinel, Ports cluster, String version) {
  /** The settings of a node without such ports. */
  public static RedisSettings withoutPorts(String host, String version) {
    return new RedisSettings(host, Ports.NONE, Ports.NONE, Ports.NONE, version);
  }

  /** Those of any TLS port: all have the same host and identity. */
  Optional<HttpsSettings> encrypted() {
    return redis.encrypted().or(cluster::encrypted);
  }

  /**
   * The ports of one protocol.
   *
   * @param plain 0..65535; 0 = any free port; absent = none
   * @param encrypted the port for TLS, if there is one
   */
  public record Ports(OptionalInt plain, Optional<HttpsSettings> encrypted) {
    public static final Ports NONE = new Ports(OptionalInt.empty(), Optional.empty());
  }
}
