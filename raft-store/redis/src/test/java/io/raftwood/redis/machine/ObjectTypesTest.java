package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.ObjectSample;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.machine.Eviction;
import io.raftwood.kv.machine.SweepMachine;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.rdb.DumpPayload;
import io.raftwood.redis.rdb.RdbKey;
import io.raftwood.redis.rdb.RdbReader;
import io.raftwood.redis.rdb.RdbVersion;
import io.raftwood.redis.rdb.RdbWriter;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageCursor;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The contract of every {@link ObjectType}: an object is kept whole, or removed whole. */
class ObjectTypesTest {
  private static final String SAMPLES = "io.raftwood.fixtures.ObjectSample#all";
  private static final String KEY = "k";
  private static final Bytes NAME = Bytes.utf8(KEY);
  private static final RedisReply ONE = new RedisReply.Number(1);

  /** The group's position, its totals, and the revision of its last flush. */
  private static final List<Keyspace> BOOKKEEPING =
      List.of(Keyspace.META, Keyspace.CATALOGUE, Keyspace.RECEIPT);

  /** More than the commands that a sample's purge or sweep needs. */
  private static final int STEPS = 50;

  @ParameterizedTest
  @MethodSource(SAMPLES)
  void aBackupHasItUnderEachRule(ObjectSample sample) {
    List<Bytes> items = ObjectSample.backup(sample.storedAs(KEY));

    for (RestoreRule rule : RestoreRule.values()) {
      sample.assertWhole(ObjectSample.restored(rule, items), KEY);
    }
  }

  @ParameterizedTest
  @MethodSource(SAMPLES)
  void anRdbFileHasItOrNamesIt(ObjectSample sample, @TempDir Path spool) {
    InMemoryRedis source = sample.storedAs(KEY);
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (RdbWriter writer = new RdbWriter(file, RdbVersion.REDIS, spool)) {
      writer.includeJson();
      ObjectSample.backup(source).forEach(item -> writer.add(item, source.clockMillis()));
      List<String> leftOut = writer.finish(false);
      if (sample.type() == ObjectType.BLOOM) {
        // No Redis could read it.
        assertThat(leftOut).containsExactly("1 Bloom filter (k)");
        assertThat(writer.keys()).isZero();
        return;
      }
    }

    List<Bytes> items = new ArrayList<>();
    try (RdbReader reader = new RdbReader(new ByteArrayInputStream(file.toByteArray()), spool)) {
      RdbKey key = reader.next().orElseThrow();
      assertThat(reader.readValue(element -> items.add(element.toItem(key).encode()))).isEmpty();
      assertThat(reader.next()).isEmpty();
    }
    sample.assertWhole(ObjectSample.restored(RestoreRule.REPLACE, items), KEY);
  }

  @ParameterizedTest
  @MethodSource(SAMPLES)
  void restoreTakesItsDump(ObjectSample sample) {
    InMemoryRedis source = sample.storedAs(KEY);
    Bytes payload = ((RedisReply.Bulk) source.call("dump", KEY)).value();
    // As the node does that receives the command.
    Bytes value = DumpPayload.decode(payload, growth -> {});
    Bytes ttl = Bytes.utf8(Long.toString(((RedisReply.Number) source.call("pttl", KEY)).number()));

    InMemoryRedis target = ObjectSample.newStore();
    assertThat(target.call(List.of(Bytes.utf8("restore"), NAME, ttl, value)))
        .isEqualTo(RedisReply.OK);
    sample.assertWhole(target, KEY);
  }

  @ParameterizedTest
  @MethodSource(SAMPLES)
  void aCopyOutlivesTheOriginalAndCanBeRenamedAndMoved(ObjectSample sample) {
    InMemoryRedis redis = sample.storedAs("original");

    assertThat(redis.call("copy", "original", "copy")).isEqualTo(ONE);
    sample.assertWhole(redis, "original");
    redis.call("del", "original");
    assertThat(redis.call("rename", "copy", KEY)).isEqualTo(RedisReply.OK);
    assertThat(redis.call("move", KEY, "1")).isEqualTo(ONE);
    redis.callIn(1, List.of(Bytes.utf8("move"), NAME, Bytes.utf8("0")));
    purge(redis);

    sample.assertWhole(redis, KEY);
  }

  @ParameterizedTest
  @MethodSource(SAMPLES)
  void itIsListedOnceAndUnderItsOwnType(ObjectSample sample) {
    InMemoryRedis redis = sample.storedAs(KEY);
    RedisReply listed = new RedisReply.Array(List.of(new RedisReply.Bulk(NAME)));

    assertThat(redis.call("dbsize")).isEqualTo(ONE);
    assertThat(redis.call("keys", "*")).isEqualTo(listed);
    assertThat(ObjectType.values())
        .filteredOn(type -> scan(redis, type).equals(listed))
        .containsExactly(sample.type());
  }

  private static RedisReply scan(InMemoryRedis redis, ObjectType type) {
    RedisReply page = redis.call("scan", "0", "count", "1000", "type", type.token());
    return ((RedisReply.Array) page).replies().get(1);
  }

  @ParameterizedTest
  @MethodSource(SAMPLES)
  void deletionLeavesNoRow(ObjectSample sample) {
    InMemoryRedis redis = sample.storedAs(KEY);
    redis.call("del", KEY);
    assertNoRowIsLeft(redis);
  }

  @ParameterizedTest
  @MethodSource(SAMPLES)
  void expiryLeavesNoRow(ObjectSample sample) {
    InMemoryRedis redis = sample.storedAs(KEY);
    redis.pass(((RedisReply.Number) redis.call("pttl", KEY)).number());
    assertNoRowIsLeft(redis);
  }

  @ParameterizedTest
  @MethodSource(SAMPLES)
  void evictionLeavesNoRow(ObjectSample sample) {
    InMemoryRedis redis = sample.storedAs(KEY);
    long revision = ElementItem.decode(ObjectSample.backup(redis).get(0)).modRevision();
    Eviction eviction = new Eviction(0, true, List.of(new Eviction.Victim(NAME, revision)));
    redis.apply(eviction.toCommand());
    assertNoRowIsLeft(redis);
  }

  @ParameterizedTest
  @MethodSource(SAMPLES)
  void aFlushLeavesNoRow(ObjectSample sample) {
    InMemoryRedis redis = sample.storedAs(KEY);
    redis.call("flushdb");
    assertNoRowIsLeft(redis);
  }

  @ParameterizedTest
  @MethodSource(SAMPLES)
  void aSplitKeepsItInItsOwnHalfAndLeavesNoRowInTheOther(ObjectSample sample) {
    SlotRule rule = SlotRule.WHOLE_NAME;
    List<String> keys =
        Stream.of("a", "b")
            .sorted(Comparator.comparing(key -> rule.slotOf(Bytes.utf8(key))))
            .toList();
    int cut = rule.slotOf(Bytes.utf8(keys.get(1)));
    InMemoryRedis redis = sample.storedAs("a", "b");

    redis.apply(new KernelCommand.PrepareSplit(SlotRange.ALL, rule, 0, cut).toCommand());
    sweep(redis);
    redis.apply(
        new KernelCommand.Split("data-1", cut, rule, 1, List.of(new PeerId("n1", 1, 0)))
            .toCommand());
    sweep(redis);

    assertThat(redis.call("dbsize")).isEqualTo(ONE);
    sample.assertWhole(redis, keys.get(0));
    redis.call("del", keys.get(0));
    assertNoRowIsLeft(redis);
  }

  private static void sweep(InMemoryRedis redis) {
    for (int i = 0; i < STEPS; i++) {
      redis.apply(SweepMachine.command(100));
    }
  }

  private static void purge(InMemoryRedis redis) {
    for (int i = 0; i < STEPS; i++) {
      redis.apply(new KvCommand.PurgeExpired(100));
    }
  }

  /** Looks at all key spaces, since a type may have one of its own. */
  private static void assertNoRowIsLeft(InMemoryRedis redis) {
    purge(redis);
    List<Bytes> left = new ArrayList<>();
    try (StorageCursor rows = redis.tablet().scan(new KeyRange(Bytes.EMPTY, Optional.empty()))) {
      while (rows.next()) {
        left.add(rows.key());
      }
    }
    assertThat(left)
        .filteredOn(row -> BOOKKEEPING.stream().noneMatch(space -> space.tag() == row.at(0)))
        .isSubsetOf(ObjectKeys.LAST_NUMBER);
    assertThat(redis.call("dbsize")).isEqualTo(new RedisReply.Number(0));
  }
}
