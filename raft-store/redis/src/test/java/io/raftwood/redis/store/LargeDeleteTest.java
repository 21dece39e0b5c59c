package io.raftwood.redis.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.redis.LimitErrors;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.RedisWrite;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class LargeDeleteTest {
  private static final RedisReply ONE = new RedisReply.Number(1);

  private final List<Integer> sent = new ArrayList<>();

  @Test
  void staysAtomicWithinTheLimits() {
    assertThat(delete(ONE)).isEqualTo(ONE);
    assertThat(sent).containsExactly(5000);
  }

  @Test
  void goesInPiecesIfItIsTooMuchWork() {
    assertThat(delete(LimitErrors.WORK, ONE, ONE, ONE)).isEqualTo(new RedisReply.Number(3));
    assertThat(sent).containsExactly(5000, 2000, 2000, 1000);
  }

  @Test
  void isRefusedOnlyWhileNothingIsDeleted() {
    assertThat(delete(LimitErrors.WORK, RedisErrors.CROWDED)).isEqualTo(RedisErrors.CROWDED);
    assertThatThrownBy(() -> delete(LimitErrors.WORK, ONE, RedisErrors.CROWDED))
        .hasCauseInstanceOf(OutcomeUnknownException.class);
  }

  private RedisReply delete(RedisReply... replies) {
    Iterator<RedisReply> next = List.of(replies).iterator();
    return new LargeDelete(
            new RedisWrite.Delete(Collections.nCopies(5000, Bytes.utf8("k"))),
            TestOptions.INLINE,
            (command, options) -> {
              sent.add(RedisTransaction.keys(command).size());
              return ReplicatedRedisStore.replied(next.next());
            })
        .run()
        .join()
        .value();
  }
}
