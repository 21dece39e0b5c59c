package io.raftwood.kv.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.backup.RestoreCommand;
import io.raftwood.backup.RestoreMachine;
import io.raftwood.backup.RestoreResult;
import io.raftwood.backup.RestoreRule;
import io.raftwood.backup.Unstored;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.redis.StreamId;
import io.raftwood.kv.redis.StreamPart;
import io.raftwood.level.Feature;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.redis.RedisReply;
import io.raftwood.storage.StorageBatch;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The later pieces of a key that clients have changed. */
class ContinuedImportTest {
  private static final Bytes NAME = Bytes.utf8("k");
  private static final long EXPIRY = 4_000_000_000_000L;

  private final RestoreMachine machine = new RestoreMachine(List.of(new RecordArchive()));
  private final InMemoryRedis redis = new InMemoryRedis();
  private int level = Feature.CONTINUED_IMPORTS.level();

  private static Bytes command(RestoreRule rule, ElementItem item) {
    Bytes id = Bytes.wrap(new byte[RestoreCommand.ID_BYTES]);
    return new RestoreCommand.Put(id, rule, 1, List.of(item.encode())).encode();
  }

  private RestoreResult put(RestoreRule rule, ElementItem item) {
    StorageBatch batch = redis.tablet().newBatch();
    Bytes result =
        machine.apply(
            new ApplyContext(batch, 1000, redis.clockMillis(), level), command(rule, item));
    redis.tablet().commit(batch);
    return RestoreResult.decode(result);
  }

  private static ElementItem member(String name) {
    return new ElementItem(ObjectType.SET, NAME, 0, 0, EXPIRY, Bytes.utf8(name), Bytes.EMPTY);
  }

  @Test
  void aKeyThatWasBegunAnewGetsTheExpiryUnlessItHasOne() {
    redis.call("sadd", "k", "new");
    put(RestoreRule.IMPORT, member("merged"));
    assertThat(redis.call("pexpiretime", "k")).isEqualTo(new RedisReply.Number(-1));
    put(RestoreRule.CONTINUE, member("a"));
    assertThat(redis.call("pexpiretime", "k")).isEqualTo(new RedisReply.Number(EXPIRY));
    redis.call("pexpireat", "k", String.valueOf(EXPIRY + 1));
    put(RestoreRule.CONTINUE, member("b"));
    assertThat(redis.call("pexpiretime", "k")).isEqualTo(new RedisReply.Number(EXPIRY + 1));
  }

  @Test
  void aPieceWhoseElementsClientsHaveWrittenGivesTheExpiryToo() {
    redis.call("sadd", "k", "a");
    assertThat(put(RestoreRule.CONTINUE, member("a")).kept()).isEqualTo(1);
    assertThat(redis.call("pexpiretime", "k")).isEqualTo(new RedisReply.Number(EXPIRY));
  }

  @Test
  void aStreamsEntriesWaitForThePurgeOfTrimmedOnes() {
    for (int i = 0; i < 1100; i++) {
      redis.call("xadd", "k", "9-" + i, "f", "v");
    }
    redis.call("xtrim", "k", "maxlen", "0");
    StreamPart entry = new StreamPart.Entry(new StreamId(1, 1), List.of(NAME, NAME));
    ElementItem item =
        new ElementItem(ObjectType.STREAM, NAME, 0, 0, 0, entry.place().encode(), entry.value());
    RestoreResult early = put(RestoreRule.CONTINUE, item);
    assertThat(early.unstored()).containsExactly(new Unstored(Unstored.ofKey(0, NAME), true));
    assertThat(early.written() + early.refused()).isZero();
    KvResult purged;
    do {
      purged = redis.apply(new KvCommand.PurgeExpired(500));
    } while (((KvResult.Purged) purged).more());
    assertThat(put(RestoreRule.CONTINUE, item).written()).isEqualTo(1);
    assertThat(redis.call("xlen", "k")).isEqualTo(new RedisReply.Number(1));
  }

  @Test
  void earlierLevelsHaveNoNames() {
    redis.call("set", "k", "text");
    assertThat(put(RestoreRule.IMPORT, member("a")).unstored())
        .containsExactly(new Unstored(Unstored.ofKey(0, NAME), false));
    level--;
    assertThat(put(RestoreRule.IMPORT, member("a")))
        .isEqualTo(new RestoreResult(RestoreResult.Status.DONE, 0, 0, 0, 1, 0));
  }
}
