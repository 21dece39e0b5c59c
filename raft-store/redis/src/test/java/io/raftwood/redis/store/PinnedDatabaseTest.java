package io.raftwood.redis.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryShards;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.machine.DatabaseSize;
import io.raftwood.kv.row.Databases;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.eviction.LimitGate;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.Keyspace;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Database 3 is pinned to slot 700 and database 4 to 701. The key a has the slot 97, and zz 832.
 */
class PinnedDatabaseTest {
  private static final SlotRule RULE = SlotRule.HASH_TAGS.withPin(3, 700).withPin(4, 701);
  private static final RedisReply ONE = new RedisReply.Number(1);

  private final InMemoryShards groups = new InMemoryShards(RULE);

  @Test
  void repliesAreThoseOfOneGroupBeforeAndAfterEachTrim() {
    InMemoryShards single = new InMemoryShards(SlotRule.HASH_TAGS);
    List<String> calls =
        List.of(
            "mset a 1 zz 2 {x}y 3 w_1 9 w_2 8",
            "rpush list 1 2",
            "expire list 1000",
            "sadd set m",
            "rename {x}y other",
            "sort list by w_* get w_* store sorted",
            "blmove sorted zzz left left 0",
            "sunionstore union set none",
            "xadd stream * f v",
            "mget a zz other",
            "eval return(redis.call('incr','count')) 0",
            "eval return(redis.call('keys','*')) 1 a",
            "eval_ro return(redis.call('scan',0)) 0",
            "dbsize",
            "keys *",
            "scan 0 count 1000",
            "lrange zzz 0 -1");
    Consumer<String> compare =
        call ->
            assertThat(call(3, call))
                .as(call)
                .isNotInstanceOf(RedisReply.Error.class)
                .isEqualTo(single.call(3, call.split(" ")));
    for (int cut : List.of(512, 900, 700, 701)) {
      groups.split(cut);
      calls.forEach(compare);
      groups.trimmedRows(Databases.prefix(3));
      calls.forEach(compare);
    }
    assertThat(sizes(0)).isEmpty();
    assertThat(sizes(700)).map(DatabaseSize::keys).containsExactly(12L);
    assertThat(groups.trimmedRows(Databases.prefix(3).concat(Bytes.of(Keyspace.EXPIRY.tag()))))
        .isOne();
    assertThat(call(3, "flushdb")).isEqualTo(RedisReply.OK);
    assertThat(sizes(700)).isEmpty();
  }

  @Test
  void aTransactionMayListAndFlushItsDatabaseButNoOther() {
    groups.split(512);
    assertThat(
            together(
                parse(3, "incr a"),
                parse(3, "incr zz"),
                parse(3, "flushdb"),
                parse(3, "incr a"),
                parse(3, "dbsize")))
        .isEqualTo(new RedisReply.Array(List.of(ONE, ONE, RedisReply.OK, ONE, ONE)));
    assertApart(together(parse(3, "incr a"), parse(3, "flushall")));
    assertApart(together(parse(3, "incr a"), parse(5, "dbsize")));
    assertApart(call(3, "eval redis.call('incr','a')redis.call('flushall') 0"));
    assertThat(call(3, "incrby a 0")).isEqualTo(ONE);
  }

  @Test
  void requestsAcrossDatabasesWorkExactlyWhereBothEndsShareAGroup() {
    groups.split(512);
    call(3, "mset a 1 zz 2");
    assertApart(call(3, "MOVE a 0"));
    assertApart(call(3, "copy zz a db 4 replace DB 0"));
    assertApart(together(parse(3, "del zz"), parse(3, "move a 0")));
    assertApart(together(parse(3, "del zz"), parse(0, "incr a")));
    assertApart(call(3, "eval redis.call('del','zz')redis.pcall('move','a',0) 0"));
    assertApart(call(3, "eval redis.call('select',0)redis.call('incr','a') 0"));
    assertThat(call(3, "move a 16").toString()).contains("out of range");
    assertThat(call(3, "move zz 0")).isEqualTo(ONE);
    assertThat(call(0, "copy zz b db 3")).isEqualTo(ONE);
    assertThat(call(0, "eval return(redis.call('copy','zz','c','db',3)) 1 zz")).isEqualTo(ONE);
    assertThat(call(3, "move a 4")).isEqualTo(ONE);
    groups.split(701);
    assertApart(call(4, "move a 3"));
    assertThat(call(4, "exists a")).isEqualTo(ONE);
    assertThat(call(3, "exists a b c zz")).isEqualTo(new RedisReply.Number(2));
  }

  @Test
  void aNodeThatMayLackAPinAsksForARetryInsteadOfRefusing() {
    groups.split(512);
    RedisStore restarted =
        new ReplicatedRedisStore(
            groups, groups, StorePolicy.flushing(any -> true), () -> true, new LimitGate());
    Function<RedisCommand, RedisReply> send =
        command -> restarted.execute(command, TestOptions.INLINE).join().value();

    for (RedisCommand command :
        List.of(
            parse(5, "mset a 1 zz 2"),
            parse(0, "move a 3"),
            new RedisTransaction(Map.of(), List.of(parse(5, "dbsize"))))) {
      assertThatThrownBy(() -> send.apply(command))
          .hasCauseInstanceOf(GroupUnavailableException.class);
    }
    assertApart(send.apply(parse(0, "mset a 1 zz 2")));
    assertThat(send.apply(parse(3, "mset a 1 zz 2"))).isEqualTo(RedisReply.OK);
    assertThat(send.apply(parse(5, "incr a"))).isEqualTo(ONE);
    assertThat(send.apply(parse(5, "exists a zz"))).isEqualTo(ONE);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "set k%d %s",
        "rpush k %d%s",
        "hset k %d %s",
        "sadd k%d %s",
        "zadd k 1 %d%s",
        "xadd k * %d %s"
      })
  void theSizeIsNearThatOfTheValues(String write) {
    IntStream.range(0, 100).forEach(i -> call(3, write.formatted(i, "v".repeat(1000))));
    assertThat(sizes(0).get(0).bytes()).isBetween(100_000L, 110_000L);
  }

  private List<DatabaseSize> sizes(int slot) {
    return DatabaseSize.RESULT.decode(
        groups.read(slot, DatabaseSize.QUERY, TestOptions.INLINE).join().value());
  }

  private static void assertApart(RedisReply reply) {
    assertThat(reply)
        .isInstanceOfSatisfying(
            RedisReply.Error.class, error -> assertThat(error.code()).isEqualTo("CROSSSLOT"));
  }

  private RedisReply call(int database, String call) {
    return groups.call(database, call.split(" "));
  }

  private static RedisCommand parse(int database, String call) {
    List<Bytes> arguments = Stream.of(call.split(" ")).map(Bytes::utf8).toList();
    RedisCommand command =
        CommandTable.parse(arguments.get(0).toUtf8(), arguments, database).orElseThrow();
    return command instanceof RedisListing
        ? CommandTable.listingWithin(arguments, database)
        : command;
  }

  private RedisReply together(RedisCommand... calls) {
    return new ReplicatedRedisStore(groups, groups, database -> true)
        .execute(new RedisTransaction(Map.of(), List.of(calls)), TestOptions.INLINE)
        .join()
        .value();
  }
}
