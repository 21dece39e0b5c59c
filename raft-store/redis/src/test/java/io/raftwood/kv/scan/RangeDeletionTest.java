package io.raftwood.kv.scan;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.InMemoryShards;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommand.DeleteRange;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResultCodec;
import io.raftwood.kv.NameRange;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.ReplicatedKvStore;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.ClientKey;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.TransactionCodec;
import io.raftwood.raft.transaction.TransactionResult;
import io.raftwood.redis.RedisReply;
import io.raftwood.slot.SlotRule;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The bounds of range deletions and of changes of expiry, and their retries. */
class RangeDeletionTest {
  private static final DeleteRange KEYS = new DeleteRange(Bytes.EMPTY, NameRange.ALL, 1000, false);
  private static final RecordId LARGE = key("large");
  private static final Bytes DIGEST = ClientKey.digest(List.of());
  private static final RequestOptions KEYED =
      TestOptions.INLINE.withKey(
          Optional.of(new ClientKey(Bytes.of(1), DIGEST, DIGEST, true).encode()));

  private final InMemoryRedis group = new InMemoryRedis(FeatureLevel.NEWEST);

  private static RecordId key(String name) {
    return RecordId.key(Bytes.utf8(name));
  }

  private void put(RecordId id, int bytes) {
    group.apply(new KvCommand.Put(id, Bytes.wrap(new byte[bytes]), 0, 0));
  }

  private static Command encoded(KvCommand command) {
    return Command.of(Family.KV.id(), KvCommandCodec.encode(command));
  }

  private static Command transaction(KvCommand... commands) {
    List<Transaction.Step> steps =
        List.of(commands).stream()
            .map(one -> new Transaction.Step(true, Family.KV.id(), KvCommandCodec.encode(one)))
            .toList();
    return Command.of(
        Family.TRANSACTION.id(),
        TransactionCodec.encode(new Transaction(List.of(), steps, List.of())));
  }

  @Test
  void aCommandEndsAtItsBytesAndItsResultStaysSmall() {
    String prefix = "k".repeat(65_000);
    IntStream.range(0, 4).forEach(at -> put(key(prefix + at), 3 << 20));
    assertThat(group.apply(new DeleteRange(Bytes.EMPTY, NameRange.ALL, 1000, true)))
        .isEqualTo(new KvResult.PageTooLarge());
    KvResult.Removed removed = (KvResult.Removed) group.apply(KEYS);
    assertThat(removed.count()).isEqualTo(3);
    assertThat(removed.next()).contains(Bytes.utf8("k".repeat(1024)));
  }

  @Test
  void redisObjectsStay() {
    group.call("set", "string", "1");
    group.call("hset", "object", "field", "1");
    assertThat(((KvResult.Removed) group.apply(KEYS)).count()).isOne();
    assertThat(group.apply(new KvCommand.Expire(key("object"), 1, false, 0)))
        .isEqualTo(new KvResult.WrongKind());
    assertThat(group.call("dbsize"))
        .isEqualTo(group.call("hlen", "object"))
        .isNotInstanceOf(RedisReply.Error.class);
  }

  @Test
  void anEntryRemovesAboutTenThousandRecords() {
    IntStream.range(0, 1000).forEach(at -> put(key("k" + at), 1));
    Command refused = encoded(new DeleteRange(Bytes.EMPTY, NameRange.ALL, 999, true));
    List<Bytes> results = group.applyAll(Collections.nCopies(20, refused));
    assertThat(results.indexOf(KvResultCodec.CROWDED)).isEqualTo(11);
    assertThat(((KvResult.Removed) group.apply(KEYS)).count()).isEqualTo(1000);
  }

  @Test
  void rewrittenValuesShareTheBudgetOfTheirEntry() {
    put(LARGE, 16 << 20);
    KvCommand expire = new KvCommand.Expire(LARGE, 60, false, 0);
    List<Bytes> results =
        group.applyAll(
            List.of(encoded(expire), encoded(expire), encoded(expire), transaction(expire)));
    assertThat(results.subList(0, 3))
        .map(KvResultCodec::decode)
        .containsExactly(new KvResult.Stored(2), new KvResult.Stored(3), new KvResult.Crowded());
    assertThat(TransactionCodec.result(results.get(3))).isEqualTo(new TransactionResult.Crowded());
    assertThat(TransactionCodec.result(group.apply(transaction(expire, expire, expire))))
        .isEqualTo(new TransactionResult.TooLong());
    assertThat(group.apply(expire)).isEqualTo(new KvResult.Stored(4));
  }

  /** Only the end of a bundle can be sent again without changing the order of its commands. */
  @Test
  void noCommandOfABundleOvertakesACrowdedOne() {
    KvCommand expire = new KvCommand.Expire(LARGE, 60, false, 0);
    KvCommand put = new KvCommand.Put(LARGE, Bytes.wrap(new byte[16 << 20]), 0, 0);
    List<Command> parts =
        Stream.of(put, expire, expire, expire, new KvCommand.Delete(LARGE, 0))
            .map(RangeDeletionTest::encoded)
            .toList();
    assertThat(BundleCodec.parts(group.apply(BundleCodec.ofCommands(parts)), parts.size()))
        .hasSize(4)
        .endsWith(KvResultCodec.CROWDED);
    assertThat(BundleCodec.parts(group.apply(BundleCodec.ofCommands(parts.subList(3, 5))), 2))
        .map(KvResultCodec::decode)
        .containsExactly(new KvResult.Stored(4), new KvResult.Deleted(4));
  }

  @Test
  void aRetryRepeatsTheCountAndSparesNewRecords() {
    InMemoryShards groups = new InMemoryShards(SlotRule.WHOLE_NAME);
    IntStream.range(0, 1200).forEach(at -> groups.put(key("k" + at)));
    groups.split(512);
    assertThat(deleteKeys(groups, KEYED)).isEqualTo(1200);
    groups.put(key("k1"));
    assertThat(deleteKeys(groups, KEYED)).isEqualTo(1200);
    assertThat(deleteKeys(groups, TestOptions.INLINE)).isOne();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3})
  void aSplitMeanwhileCountsNoRecordTwice(int stepsBefore) {
    InMemoryShards groups = new InMemoryShards(SlotRule.WHOLE_NAME);
    groups.split(512);
    IntStream.range(0, 1200).forEach(at -> groups.put(key("k" + at)));
    groups.splitAfter(stepsBefore, 768);
    assertThat(deleteKeys(groups, KEYED)).isEqualTo(1200);
    assertThat(deleteKeys(groups, TestOptions.INLINE)).isZero();
  }

  private static long deleteKeys(InMemoryShards groups, RequestOptions options) {
    ClusterDeletion.Progress done =
        ClusterDeletion.run(groups, Bytes.EMPTY, NameRange.ALL, (_, _) -> {}, options).join();
    assertThat(done.next()).isEmpty();
    return done.deleted();
  }

  @Test
  void afterASplitOnlyARangeWithinOneTagIsAtomic() {
    InMemoryShards groups = new InMemoryShards(SlotRule.HASH_TAGS);
    groups.split(512);
    NameRange tag = NameRange.prefix(Bytes.utf8("{a}"));
    for (NameRange names :
        List.of(
            tag,
            NameRange.prefix(Bytes.utf8("x{a}y")),
            new NameRange(Bytes.utf8("{a}5"), tag.to()),
            between("{a}", "{a}5"),
            between("{a}1", "{a}9"))) {
      assertThat(atomically(groups, "", names))
          .as("%s", names)
          .isInstanceOf(KvResult.Removed.class);
    }
    for (NameRange names :
        List.of(
            NameRange.ALL,
            NameRange.prefix(Bytes.utf8("{a")),
            between("{a}", "{b}"),
            new NameRange(tag.from(), Optional.empty()))) {
      assertThat(atomically(groups, "", names)).as("%s", names).isEqualTo(new KvResult.Spread());
    }
    assertThat(atomically(groups, "{a}t", NameRange.ALL)).isInstanceOf(KvResult.Removed.class);
    assertThat(atomically(groups, "t", tag)).isEqualTo(new KvResult.Spread());
  }

  private static NameRange between(String from, String to) {
    return new NameRange(Bytes.utf8(from), Optional.of(Bytes.utf8(to)));
  }

  private static KvResult atomically(InMemoryShards groups, String table, NameRange names) {
    KvCommand command = new DeleteRange(Bytes.utf8(table), names, 1000, true);
    return new ReplicatedKvStore(groups).execute(command, TestOptions.INLINE).join().value();
  }
}
