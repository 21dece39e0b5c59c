package io.raftwood.redis.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryKvGroups;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.RecordId;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.transaction.TransactionCodec;
import io.raftwood.raft.transaction.TransactionResult;
import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.codec.RedisReplyCodec;
import io.raftwood.redis.syntax.RedisSyntax;
import io.raftwood.slot.RoutingKey;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReplicatedRedisStoreTest {

  private final InMemoryRedis redis = new InMemoryRedis();

  @Test
  void aStringIsTheKeyThatHttpHas() {
    RecordId id = RecordId.key(Bytes.utf8("k"));
    redis.apply(new KvCommand.Put(id, Bytes.utf8("5"), 60, 0));
    assertThat(redis.call("incr", "k")).isEqualTo(new RedisReply.Number(6));
    assertThat(redis.call("pttl", "k")).isEqualTo(new RedisReply.Number(60_000));
    assertThat(redis.query(new KvQuery.Get(id)))
        .isEqualTo(new KvResult.Expiring(60_000, new KvResult.Found(2, 2, Bytes.utf8("6"))));
    redis.call("set", "k", "");
    assertThat(redis.query(new KvQuery.Get(id))).isEqualTo(new KvResult.Found(3, 3, Bytes.EMPTY));
  }

  /** The result of a plain command in the log must not be so long; the nodes would end. */
  @Test
  void aLongValueIsGivenBackByWhatChangesIt() {
    String value = "x".repeat(1_000_000);
    redis.call("set", "k", value);
    RedisReply there = new RedisReply.Bulk(Bytes.utf8(value));
    assertThat(redis.call("getex", "k", "ex", "60")).isEqualTo(there);
    assertThat(redis.call("set", "k", value, "get")).isEqualTo(there);
    assertThat(redis.call("getdel", "k")).isEqualTo(there);
    assertThat(redis.call("exists", "k")).isEqualTo(new RedisReply.Number(0));
  }

  @Test
  void aValueThatIsTooLongToBeGivenBackStaysAsItIs() {
    redis.call("set", "k", "x".repeat(1 << 20));
    for (List<String> call :
        List.of(
            List.of("getdel", "k"),
            List.of("getset", "k", "v"),
            List.of("getex", "k", "px", "1"))) {
      assertThat(redis.call(call.toArray(String[]::new)))
          .isInstanceOfSatisfying(
              RedisReply.Error.class,
              error -> assertThat(error.message()).contains("nothing was changed"));
      assertThat(redis.call("strlen", "k")).isEqualTo(new RedisReply.Number(1 << 20));
      assertThat(redis.call("ttl", "k")).isEqualTo(new RedisReply.Number(-1));
    }
  }

  @Test
  void valuesThatAreTooLongForOneReplyAreRefused() {
    redis.call("set", "k", "x".repeat(20_000_000));
    assertThat(redis.call("mget", "k")).isInstanceOf(RedisReply.Array.class);
    assertThat(redis.call("mget", "k", "k"))
        .isEqualTo(
            RedisReply.Error.of(
                "the values exceed 32 MiB together: read fewer keys in one command"));
  }

  @Test
  void keysOfSeveralGroupsAreRefused() {
    InMemoryKvGroups groups = new InMemoryKvGroups(4, List.of("n1"));
    ReplicatedRedisStore store = new ReplicatedRedisStore(redis, groups, database -> false);
    // The slots of single letters are their codes, so these are neighbours.
    RedisCommand together = RedisSyntax.read(arguments("del", "a", "b")).orElseThrow();
    assertThat(store.execute(together, TestOptions.INLINE).join().value())
        .isEqualTo(new RedisReply.Number(0));
    RedisCommand apart = RedisSyntax.read(arguments("rename", "a", "zzz")).orElseThrow();
    assertThat(store.execute(apart, TestOptions.INLINE).join().value())
        .isInstanceOfSatisfying(
            RedisReply.Error.class, error -> assertThat(error.code()).isEqualTo("CROSSSLOT"));
    groups.forget();
    for (RedisCommand any : List.of(together, new RedisListing.Size())) {
      assertThat(store.execute(any, TestOptions.INLINE))
          .failsWithin(Duration.ZERO)
          .withThrowableThat()
          .withCauseInstanceOf(GroupUnavailableException.class);
    }
  }

  @Test
  void allKeysAreDeletedOnlyWhereThatIsAllowed() {
    for (int i = 0; i < 2500; i++) {
      redis.call("set", "k" + i, "v");
    }
    ReplicatedRedisStore careful = new ReplicatedRedisStore(redis, redis, database -> false);
    assertThat(careful.execute(new RedisListing.Clear(false), TestOptions.INLINE).join().value())
        .isInstanceOf(RedisReply.Error.class);
    assertThat(redis.call("dbsize")).isEqualTo(new RedisReply.Number(2500));
    assertThat(redis.call("flushdb", "async")).isEqualTo(RedisReply.OK);
    assertThat(redis.call("dbsize")).isEqualTo(new RedisReply.Number(0));
  }

  @Test
  void aWriteThatHadNoRoomBesideThoseOfOthersIsSentAgain() {
    Bytes alone = RedisReplyCodec.encode(RedisErrors.CROWDED);
    Bytes together = TransactionCodec.encode(new TransactionResult.Crowded());
    Queue<Bytes> crowded = new ArrayDeque<>();
    GroupClient client =
        new GroupClient() {
          @Override
          public CompletableFuture<Replicated<Bytes>> write(
              RoutingKey key, int family, Bytes command, RequestOptions options) {
            return crowded.isEmpty()
                ? redis.write(key, family, command, options)
                : CompletableFuture.completedFuture(new Replicated<>(crowded.remove(), 1, false));
          }

          @Override
          public CompletableFuture<Replicated<Bytes>> read(
              RoutingKey key, Query query, RequestOptions options) {
            throw new AssertionError("nobody reads");
          }
        };
    ReplicatedRedisStore store = new ReplicatedRedisStore(client, redis, database -> true);
    RedisCommand increment = RedisSyntax.read(arguments("incr", "n")).orElseThrow();
    crowded.addAll(List.of(alone, alone));
    assertThat(store.execute(increment, TestOptions.INLINE).join().value())
        .isEqualTo(new RedisReply.Number(1));
    crowded.addAll(List.of(together, together));
    RedisTransaction transaction = new RedisTransaction(Map.of(), List.of(increment));
    assertThat(store.execute(transaction, TestOptions.INLINE).join().value())
        .isEqualTo(new RedisReply.Array(List.of(new RedisReply.Number(2))));
    crowded.addAll(Collections.nCopies(50, alone));
    assertThat(store.execute(increment, TestOptions.INLINE).join().value())
        .isEqualTo(new RedisReply.Number(3));
    assertThat(crowded).isEmpty();
  }

  private static List<Bytes> arguments(String... arguments) {
    return List.of(arguments).stream().map(Bytes::utf8).toList();
  }

  @Test
  void aScanMeetsEveryKeyOnceThoughOthersComeAndGo() {
    InMemoryKvGroups groups = new InMemoryKvGroups(3, List.of("n1"));
    Set<String> staying = new HashSet<>();
    for (int i = 0; i < 5000; i++) {
      staying.add("key:" + i);
      put(groups, "key:" + i);
    }
    // These groups answer only the queries on records.
    InMemoryRedis objects = new InMemoryRedis();
    ReplicatedRedisStore store = new ReplicatedRedisStore(objects, groups, database -> false);
    List<String> met = new ArrayList<>();
    String cursor = "0";
    int steps = 0;
    do {
      RedisCommand scan =
          RedisSyntax.read(arguments("scan", cursor, "match", "*:*", "count", "100")).orElseThrow();
      List<RedisReply> step = replies(store.execute(scan, TestOptions.INLINE).join().value());
      cursor = text(step.get(0));
      replies(step.get(1)).forEach(key -> met.add(text(key)));
      put(groups, "new:" + steps);
      steps++;
    } while (!cursor.equals("0"));
    assertThat(met).doesNotHaveDuplicates().containsAll(staying);
    assertThat(steps).isBetween(40, 60);
    assertThat(
            replies(
                store
                    .execute(new RedisListing.Keys(GlobPattern.ALL), TestOptions.INLINE)
                    .join()
                    .value()))
        .hasSize(5000 + steps);
    assertThat(store.execute(new RedisListing.Size(), TestOptions.INLINE).join().value())
        .isEqualTo(new RedisReply.Number(5000 + steps));
  }

  private static void put(InMemoryKvGroups groups, String key) {
    RecordId id = RecordId.key(Bytes.utf8(key));
    groups.apply(id.slot(), new KvCommand.Put(id, Bytes.utf8("v"), 0, 0));
  }

  private static List<RedisReply> replies(RedisReply reply) {
    return ((RedisReply.Array) reply).replies();
  }

  private static String text(RedisReply reply) {
    return ((RedisReply.Bulk) reply).value().toUtf8();
  }

  @Test
  void anEmptyStoreHasNoKeyToChoose() {
    assertThat(redis.call("randomkey")).isEqualTo(RedisReply.NIL);
    assertThat(redis.call("dbsize")).isEqualTo(new RedisReply.Number(0));
    redis.call("set", "only", "v");
    assertThat(redis.call("randomkey")).isEqualTo(new RedisReply.Bulk(Bytes.utf8("only")));
  }
}
