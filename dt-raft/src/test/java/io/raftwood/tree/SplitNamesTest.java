package io.raftwood.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.machine.ExpiryPurger;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.kv.row.Databases;
import io.raftwood.redis.RedisReply;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageCursor;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sweeps parse the key of every row, and one that they cannot parse would stop all replicas. */
class SplitNamesTest {
  private static final List<String> NAMES =
      List.of(
          "",
          "\0",
          "{",
          "}",
          "{}",
          "}{",
          "{{}}",
          "{}{a}",
          "{\0}1",
          "{\0}2",
          "{\u001f>}1",
          "{\u001f>}2",
          "{\0}" + "x".repeat(KvLimits.nameBytesMax(RecordKind.KEY) - 3));

  private static final List<String> CALLS =
      List.of(
          "set K 1",
          "set K 1 px 50",
          "mset K 1 K 2",
          "setbit K 9 1",
          "pfadd K a",
          "pfmerge K K",
          "bitop not K K",
          "rpush K 1 2",
          "lmove K K left right",
          "ltrim K 1 -1",
          "sort K store K",
          "sadd K 1 2",
          "smove K K 1",
          "sunionstore K K K",
          "zadd K 1 1",
          "zrangestore K K 0 -1",
          "zunionstore K 1 K",
          "hset K f 1",
          "xadd K maxlen 1 * f 1",
          "xgroup create K g 0 mkstream",
          "xreadgroup group g c streams K >",
          "geoadd K 1 1 m",
          "georadius K 1 1 9 km store K",
          "rename K K",
          "copy K K db D replace",
          "move K D",
          "pexpire K 50",
          "del K");

  private final SplitGroup group = new SplitGroup(SlotRule.HASH_TAGS);
  private final InMemoryRedis store = group.store();

  @ParameterizedTest
  @CsvSource({"1, false", "1, true", "1023, false", "1023, true"})
  void oddNamesInAllDatabasesAreCountedAndTrimmed(int cut, boolean child) {
    SplittableRandom random = new SplittableRandom(child ? cut : -cut);
    write(random, 1000);
    group.prepare(cut);
    sweepUnderWrites(random);
    group.split(child);
    sweepUnderWrites(random);
    store.pass(100);
    purge();

    long all = 0;
    for (int database = 0; database < KvLimits.DATABASES; database++) {
      long size = Databases.size(database, store.tablet());
      long deleted = 0;
      for (Bytes name : ownNames()) {
        if (store.callIn(database, List.of(Bytes.utf8("del"), name))
            instanceof RedisReply.Number one) {
          deleted += one.number();
        }
      }
      assertThat(size).isEqualTo(deleted);
      all += size;
    }
    purge();
    assertThat(all).isPositive();
    assertThat(new RecordArchive().count(store.tablet())).isZero();
    for (int database = 0; database < KvLimits.DATABASES; database++) {
      for (Keyspace space :
          List.of(Keyspace.KV, Keyspace.KV_BY_NAME, Keyspace.EXPIRY, Keyspace.ELEMENT)) {
        try (StorageCursor rows = Databases.in(database, store.tablet()).scan(space.range())) {
          assertThat(rows.next()).as("%s in database %d", space, database).isFalse();
        }
      }
    }
  }

  private void purge() {
    Stream.generate(() -> new ExpiryPurger().next(store.tablet(), store.clockMillis()))
        .takeWhile(Optional::isPresent)
        .forEach(command -> store.apply(command.orElseThrow()));
  }

  private void sweepUnderWrites(SplittableRandom random) {
    while (!group.isSettled()) {
      group.sweep(5);
      write(random, 3);
      purge();
    }
  }

  private List<Bytes> ownNames() {
    return NAMES.stream().map(Bytes::utf8).filter(group.ownership()::owns).toList();
  }

  private void write(SplittableRandom random, int count) {
    List<Bytes> names = ownNames();
    for (int i = 0; i < count; i++) {
      String call =
          (random.nextInt(4) == 0 ? "eval redis.call(unpack(ARGV)) 0 " : "")
              + CALLS.get(random.nextInt(CALLS.size()));
      store.pass(1);
      store.callIn(
          random.nextInt(KvLimits.DATABASES),
          Stream.of(call.replace("D", Integer.toString(i % KvLimits.DATABASES)).split(" "))
              .map(word ->
                  word.equals("K") ? names.get(random.nextInt(names.size())) : Bytes.utf8(word))
              .toList());
    }
  }
}
