package io.raftwood.server.config;

import io.raftwood.bytes.NameRule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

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

  public static final Setting<Integer> SENTINEL_PORT =
      SECTION.add(
          "redis.sentinel-port",
          SettingTypes.integer(0, 65_535),
          "0",
          "Port of a Sentinel that names the same master at every node, usually 26379; 0 = none. Needs"
              + " redis.port.");

  public static final Setting<Integer> SENTINEL_TLS_PORT =
      SECTION.add(
          "redis.sentinel-tls-port",
          SettingTypes.integer(0, 65_535),
          "0",
          "The same over TLS; 0 = none. It names the TLS ports, and needs redis.tls-port.");

  public static final Setting<Integer> CLUSTER_PORT =
      SECTION.add(
          "redis.cluster-port",
          SettingTypes.integer(0, 65_535),
          "0",
          "Port for clients of Redis Cluster, which see one shard with all slots; 0 = none.");

  public static final Setting<Integer> CLUSTER_TLS_PORT =
      SECTION.add(
          "redis.cluster-tls-port",
          SettingTypes.integer(0, 65_535),
          "0",
          "The same over TLS; 0 = none. Needs tls.ca, tls.certificate and tls.key.");

  /** All ports that a node can have. */
  static final List<Setting<Integer>> PORTS =
      List.of(PORT, TLS_PORT, SENTINEL_PORT, SENTINEL_TLS_PORT, CLUSTER_PORT, CLUSTER_TLS_PORT);

  public static final Setting<String> MASTER_NAME =
      SECTION.add(
          "redis.master-name",
          SettingTypes.text(NameRule.NODE.text(), NameRule.NODE::allows),
          "mymaster",
          "The name of the master on the Sentinel ports. Must be the same on all nodes.");

  public String masterName() {
    return values.get(MASTER_NAME);
  }

  public static final Setting<Optional<String>> ANNOUNCE_HOST =
      SECTION.add(
          "redis.announce-host",
          SettingTypes.optionalText(
              "a host name or IPv4 address, or empty",
              host -> Endpoint.isHost(host) && !host.equals("0.0.0.0")),
          "",
          "The host that Sentinel and cluster ports give out for this node; empty = that of its HTTP address"
              + " in the cluster.");

  public Optional<String> announceHost() {
    return values.get(ANNOUNCE_HOST);
  }

  private static final Map<Setting<Integer>, Setting<Integer>> ANNOUNCED =
      PORTS.stream().collect(Collectors.toUnmodifiableMap(port -> port, RedisConfig::announcing));

  private static Setting<Integer> announcing(Setting<Integer> port) {
    return SECTION.add(
        port.key().replace("redis.", "redis.announce-"),
        SettingTypes.integer(0, 65_535),
        "0",
        "The port that clients are given in place of " + port.key() + "; 0 = that port.");
  }

  /** The value of {@code port}, one of the ports above. */
  public int bound(Setting<Integer> port) {
    return values.get(port);
  }

  /** What clients are given for {@code port}; 0 if the node does not have it. */
  public int announced(Setting<Integer> port) {
    int other = values.get(ANNOUNCED.get(port));
    return other > 0 && bound(port) > 0 ? other : bound(port);
  }

  /** Whether the node has a port that serves data commands. */
  public boolean hasDataPort() {
    return port() + tlsPort() + bound(CLUSTER_PORT) + bound(CLUSTER_TLS_PORT) > 0;
  }

  public boolean hasSentinel() {
    return bound(SENTINEL_PORT) > 0 || bound(SENTINEL_TLS_PORT) > 0;
  }

  public static final Setting<Optional<Boolean>> ALLOW_FLUSH =
      SECTION.add(
          "redis.allow-flush",
          SettingTypes.optionalFlag(),
          "",
          "Whether FLUSHDB, FLUSHALL and POST /db/N/flush may delete data. If unset, databases 1 to"
              + " 15 may be flushed, and database 0 by FLUSHDB while it cannot hold keys of HTTP"
              + " clients.");

  public static final Setting<Long> WORK_MAX =
      SECTION.add(
          "redis.work-max",
          SettingTypes.bytes(384L << 20, 1L << 40),
          "2GiB",
          "The work limit of a script or transaction that this node receives. A script may take one"
              + " step for each 32 bytes of it. All writes of the group wait meanwhile.");

  public long workMax() {
    return values.get(WORK_MAX);
  }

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
