package io.raftwood.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedisConfigTest {

  @ParameterizedTest
  @CsvSource({"'', false, true", "false, false, false", "true, true, true"})
  void flushesDependOnWhetherTheSettingIsWritten(String text, boolean first, boolean others) {
    RedisConfig config =
        new RedisConfig(
            SettingValues.DEFAULTS.with(
                RedisConfig.ALLOW_FLUSH, RedisConfig.ALLOW_FLUSH.parse(text)));
    assertThat(config.mayFlush(0)).isEqualTo(first);
    assertThat(config.mayFlush(1)).isEqualTo(others);
    assertThat(config.mayFlush(15)).isEqualTo(others);
  }
}
