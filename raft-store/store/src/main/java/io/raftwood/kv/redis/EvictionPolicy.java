package io.raftwood.kv.redis;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What a database does at its limit. The order is part of the log's format. */
public enum EvictionPolicy {
  NOEVICTION,
  ALLKEYS_LRU,
  VOLATILE_LRU;

  /** The name in Redis' {@code maxmemory-policy}. */
  public String token() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public static Optional<EvictionPolicy> of(String token) {
    return Stream.of(values()).filter(policy -> policy.token().equals(token)).findFirst();
  }
}
