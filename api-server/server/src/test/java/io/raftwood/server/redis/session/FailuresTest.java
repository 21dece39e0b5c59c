package io.raftwood.server.redis.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.redis.RedisReply;
import org.junit.jupiter.api.Test;

class FailuresTest {
  @Test
  void metricsTellOverloadFromOtherErrors() {
    assertThat(Failures.outcome(OutputBufferAccount.OVER_BUDGET)).isEqualTo("overloaded");
    assertThat(Failures.outcome(RedisReply.Error.of("overloaded"))).isEqualTo("error");
    assertThat(Failures.outcome(RedisReply.OK)).isEqualTo("ok");
  }
}
