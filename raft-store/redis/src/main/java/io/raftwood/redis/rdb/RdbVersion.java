package io.raftwood.redis.rdb;

/** The versions of the format that are written. */
public enum RdbVersion {
  /** Has no expiring fields. */
  COMMON(10, "REDIS0010", "Redis 7.0 or later, or Valkey"),
  REDIS(12, "REDIS0012", "Redis 7.4 or later"),
  VALKEY(80, "VALKEY080", "Valkey 9 or later");

  final int number;
  final String header;
  private final String servers;

  RdbVersion(int number, String header, String servers) {
    this.number = number;
    this.header = header;
    this.servers = servers;
  }

  /** The servers that load it. */
  public String servers() {
    return servers;
  }
}
