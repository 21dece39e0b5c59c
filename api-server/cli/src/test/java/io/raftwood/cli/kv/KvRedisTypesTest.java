package io.raftwood.cli.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.kv.redis.ObjectType;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code kv redis keys --type} lists its choices itself, in the order of its help. */
class KvRedisTypesTest {
  @ParameterizedTest
  @EnumSource
  void eachTypeCanBeChosen(ObjectType type) {
    assertThat(KvRedisCommand.Type.values())
        .as("KvRedisCommand.Type")
        .extracting(KvRedisCommand.Type::token)
        .contains(type.token());
  }
}
