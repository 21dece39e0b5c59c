package io.raftwood.redis.machine.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.level.FeatureLevel;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.RedisReply;
import org.junit.jupiter.api.Test;

class CommandSpecTest {
  @Test
  void aCommandKeepsTheLevelThatItDeclares() {
    CommandSpec plain = CommandSpec.write("new", 2, (context, arguments) -> RedisReply.OK);
    CommandSpec later =
        plain.since(FeatureLevel.RELEASE_1_1).with(CommandFlag.NO_SCRIPT).withKeys(all -> all);

    assertThat(plain.level()).isEqualTo(FeatureLevel.RELEASE_1_0);
    assertThat(later.level()).isEqualTo(FeatureLevel.RELEASE_1_1);
  }
}
