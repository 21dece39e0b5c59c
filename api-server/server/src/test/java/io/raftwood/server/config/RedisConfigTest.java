package io.raftwood.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.level.FeatureLevel;
import io.raftwood.level.LevelLimits;
import io.raftwood.raft.transaction.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedisConfigTest {
  private static RedisConfig load(String flags) {
    return ConfigLoader.load(Optional.empty(), Map.of(), List.of(flags.split(" ", -1)))
        .config()
        .redis();
  }

  @ParameterizedTest
  @CsvSource({
    "redis.sentinel-port=26379, needs redis.port",
    "redis.port=6379 redis.sentinel-tls-port=26379, needs redis.tls-port",
    "redis.port=6379 redis.sentinel-port=6379, already used by redis.port",
    "redis.port=6379 redis.cluster-port=6379, already used by redis.port",
    "redis.cluster-tls-port=7000, needs certificates",
    "redis.announce-host=0.0.0.0, redis.announce-host",
    "redis.master-name=a/b, redis.master-name"
  })
  void aPortThatCannotWorkIsRefused(String flags, String message) {
    assertThatThrownBy(() -> load(flags))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(message);
  }

  @Test
  void theWorkLimitRangesFromThatOfRelease1ToWhatALogEntryCarries() {
    long least = LevelLimits.of(FeatureLevel.RELEASE_1_0).transactionWork();

    assertThat(List.of(least, Transaction.WORK_MAX))
        .allMatch(limit -> load("redis.work-max=" + limit).workMax() == limit);
    assertThatThrownBy(() -> load("redis.work-max=" + (Transaction.WORK_MAX + 1)))
        .isInstanceOf(ConfigException.class);
  }

  @Test
  void onlyPortsThatAreOpenAreAnnounced() {
    RedisConfig redis =
        load("redis.port=1 redis.sentinel-port=2 redis.announce-port=3 redis.announce-tls-port=4");
    assertThat(
            Stream.of(RedisConfig.PORT, RedisConfig.SENTINEL_PORT, RedisConfig.TLS_PORT)
                .map(redis::announced))
        .containsExactly(3, 2, 0);
  }

  @Test
  void aClusterPortNeedsNoOther() {
    RedisConfig redis = load("redis.cluster-port=1 redis.announce-cluster-port=2");
    assertThat(redis.hasDataPort()).isTrue();
    assertThat(redis.announced(RedisConfig.CLUSTER_PORT)).isEqualTo(2);
  }
}
