package io.raftwood.server.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.apply.LevelGate;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.codec.RedisReadCodec;
import io.raftwood.redis.codec.RedisWriteCodec;
import io.raftwood.redis.syntax.RedisSyntax;
import io.raftwood.server.replica.GroupMachines;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a node says to requests that need feature level 4. */
class LevelRulesTest {
  private static final Command WRITE =
      Command.of(Family.REDIS.id(), RedisWriteCodec.encode((RedisWrite) read("SADD", "s", "m")));
  private static final Query READ =
      new Query(Family.REDIS.id(), RedisReadCodec.encode((RedisRead) read("SCARD", "s")));

  @Test
  void aLevelThatIsNotReadAgainYetIsNoReasonToGiveUp() {
    assertThat(rules(1, 5).refusal(WRITE)).containsInstanceOf(GroupUnavailableException.class);
    assertThat(rules(1, 5).refusal(READ)).containsInstanceOf(GroupUnavailableException.class);
  }

  @Test
  void aLevelThatWasNeverReachedIs() {
    assertThat(rules(1, 3).refusal(WRITE)).containsInstanceOf(LevelTooLowException.class);
    assertThat(rules(3, 1).refusal(READ)).containsInstanceOf(LevelTooLowException.class);
  }

  @Test
  void aKnownLevelIsEnough() {
    assertThat(rules(4, 1).refusal(WRITE)).isEmpty();
    assertThat(rules(4, 1).refusal(READ)).isEmpty();
  }

  private static LevelRules rules(int level, int expected) {
    LevelGate gate = new LevelGate("the cluster", GroupMachines.ofAllFamilies());
    return new LevelRules(gate, query -> true, () -> level, () -> expected);
  }

  private static RedisCommand read(String... arguments) {
    return RedisSyntax.read(Stream.of(arguments).map(Bytes::utf8).toList()).orElseThrow();
  }
}
