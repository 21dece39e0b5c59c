package io.raftwood.server.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.Transaction.Step;
import io.raftwood.raft.transaction.TransactionCodec;
import io.raftwood.redis.ObjectRead;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.codec.DatabaseCodec;
import io.raftwood.redis.codec.RedisReadCodec;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class QueryCostTest {
  private static final Bytes KEY = Bytes.utf8("k");
  private static final RedisRead GET = new RedisRead.Get(KEY);
  private static final RedisRead RANGE = new RedisRead.GetRange(KEY, 0, 0);

  @Test
  void aTransactionThatMayReadManyLongValuesForShortRepliesIsLong() {
    assertThat(isLong(RANGE, RANGE)).isTrue();
    assertThat(isLong(RANGE, new ObjectRead.FieldLength(KEY, KEY))).isTrue();
  }

  @Test
  void oneWhoseRepliesBoundItsWorkIsShort() {
    assertThat(isLong(GET, GET, RANGE)).isFalse();
  }

  @Test
  void theDatabaseMakesNoDifference() {
    Bytes range = DatabaseCodec.wrap(1, Family.REDIS.id(), RedisReadCodec.encode(RANGE));
    assertThat(isLong(Stream.of(range, range))).isTrue();
    assertThat(isLong(Stream.of(range))).isFalse();
  }

  private static boolean isLong(RedisRead... reads) {
    return isLong(Stream.of(reads).map(RedisReadCodec::encode));
  }

  private static boolean isLong(Stream<Bytes> reads) {
    List<Step> steps = reads.map(read -> new Step(false, Family.REDIS.id(), read)).toList();
    Bytes payload = TransactionCodec.encode(Transaction.large(List.of(), steps));
    return QueryCost.isLong(new Query(Family.TRANSACTION.id(), payload));
  }
}
