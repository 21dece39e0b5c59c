package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.apply.LevelGate;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.codec.RedisReadCodec;
import io.raftwood.redis.codec.RedisWriteCodec;
import io.raftwood.redis.syntax.RedisSyntax;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** No node meets a command or query that its build may not know. */
class RedisLevelTest {
  private final LevelGate gate = new LevelGate("the cluster", List.of(new RedisMachine()));

  private Optional<LevelTooLowException> refusal(int level, String call) {
    RedisCommand command =
        RedisSyntax.read(Stream.of(call.split(" ")).map(Bytes::utf8).toList()).orElseThrow();
    if (command instanceof RedisWrite write) {
      return gate.refusal(Command.of(Family.REDIS.id(), RedisWriteCodec.encode(write)), level);
    }
    Bytes query = RedisReadCodec.encode((RedisRead) command);
    return gate.refusal(new Query(Family.REDIS.id(), query), level);
  }

  @Test
  void hashesAndSetsNeedALaterLevelThanStrings() {
    for (String call : List.of("get k", "set k v", "del k", "type k", "exists k l", "ttl k")) {
      assertThat(refusal(3, call)).as(call).isEmpty();
      assertThat(refusal(2, call)).as(call).isPresent();
    }
    for (String call :
        List.of(
            "hset h f v",
            "hdel h f",
            "sadd s m",
            "spop s",
            "sunionstore a b",
            "hget h f",
            "smembers s",
            "sinter a b",
            "hscan h 0")) {
      assertThat(refusal(4, call)).as(call).isEmpty();
      assertThat(refusal(3, call))
          .as(call)
          .get()
          .extracting(Throwable::getMessage)
          .asString()
          .startsWith("needs feature level 4, the cluster has 3");
    }
  }
}
