package io.raftwood.redis.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.growth.Census;
import io.raftwood.cluster.growth.SplitGuard;
import io.raftwood.cluster.growth.Survey;
import io.raftwood.fixtures.InMemoryShards;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.level.FeatureLevel;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.slot.SlotRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The split guard against real splits. Requests begin in database 1, and semicolons make a
 * transaction. The keys a, b and zz have the slots 97, 98 and 832, and do not exist.
 */
class GuardedRequestsTest {
  private static final SlotRule TAGS = SlotRule.HASH_TAGS;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mget a zz",
        "del a zz",
        "mset a 1 zz 1",
        "msetnx a 1 b 1",
        "rename a zz",
        "rename zz {zz}1",
        "xread streams a zz 0 0",
        "xreadgroup group g c streams a b > >",
        "blpop b zz 0",
        "pfcount a zz",
        "sort a store zz",
        "move a 2",
        "copy a zz db 2",
        "eval error('no') 2 a zz",
        "eval ( 2 a b",
        "evalsha 0123456789012345678901234567890123456789 2 a zz",
        "eval redis.call('get','zz')error('no') 1 b",
        "eval_ro redis.call('get','a') 0",
        "eval redis.call('keys','*') 1 a",
        "eval redis.call('move','a',2) 1 a",
        "eval redis.call('select',2)redis.call('get','a') 1 a",
        "set a 1;get zz",
        "mget a b;get zz",
        "set zz 1;publish c m",
        "get a;dbsize",
        "get a;select 2;get a",
        "get a;select 2;eval redis.call('get','a') 0"
      })
  void itNamesExactlyTheCutsThatRefuseARequest(String request) {
    for (SlotRule rule : List.of(TAGS, TAGS.withPin(1, 60).withPin(2, 600))) {
      for (int cut : List.of(50, 98, 512, 900)) {
        compare(request, rule, cut, false);
        compare(request, rule, cut, true);
      }
    }
  }

  private static void compare(String request, SlotRule rule, int cut, boolean divides) {
    InMemoryShards shards = new InMemoryShards(rule);
    assertThat(isRefused(shards, request, divides)).isFalse();
    boolean named = !survey(shards).brokenAt(cut).isEmpty();
    shards.split(cut);
    assertThat(named)
        .as("%s, cut %d, divides %s", rule, cut, divides)
        .isEqualTo(isRefused(shards, request, divides));
  }

  /** The key k111297 has the slot of a in Redis Cluster, and the slot 842 here. */
  @ParameterizedTest
  @CsvSource({
    "mset a 1 k111297 1, true, false",
    "mset a 1 k111297 1, false, false",
    "set a 1;set k111297 1, true, false",
    "mset {a}1 1 {a}2 1 {k111297}1 1, true, false",
    "mset {a}0 1 {a}10 1 k111297 1, false, true",
    "mset {a}0 1 {a}10 1, false, true",
    "mset a 1 zz 1, true, true",
    "set a 1;set zz 1, true, true",
    "msetnx a 1 k111297 1, true, true"
  })
  void aClusterClientsWriteIsDividedOnlyIfItsKeysShareASlotByChance(
      String request, boolean tags, boolean refused) {
    InMemoryShards shards = new InMemoryShards(TAGS.withHashTags(tags));
    StorePolicy policy = StorePolicy.flushing(any -> true);
    RedisCommand command = parse(request);
    new CrossingCounter(shards, policy, shards.crossings()).countBatched("mset", command);
    assertThat(survey(shards).brokenAt(512).isEmpty()).isNotEqualTo(refused);

    shards.split(512);
    RedisStore store = new ReplicatedRedisStore(shards, shards, policy);
    assertThat(isRefusal(store.execute(command, TestOptions.INLINE.asBatched()).join().value()))
        .isEqualTo(refused);
    assertThat(isRefused(shards, request, false)).isTrue();
  }

  @Test
  void whatIsRefusedAlreadyPreventsNoSplit() {
    InMemoryShards shards = new InMemoryShards(TAGS);
    shards.split(512);
    assertThat(isRefused(shards, "rename a zz", false)).isTrue();
    assertThat(isRefused(shards, "eval redis.call('get','zz') 1 a", false)).isTrue();
    assertThat(survey(shards).guard().all(TAGS)).isEmpty();
  }

  @Test
  void aPinIsRefusedForRequestsAcrossDatabasesOnceThereAreSeveralGroups() {
    InMemoryShards shards = new InMemoryShards(TAGS);
    assertThat(isRefused(shards, "move a 2", false)).isFalse();
    Survey one = survey(shards);
    assertThat(one.ruleObstacle(TAGS.withPin(1, 600))).isEmpty();
    ClusterMap pinned = one.map().with(one.map().sharding().withRule(TAGS.withPin(1, 600)));
    assertThat(one.on(pinned).brokenAt(512)).hasSize(1);
    shards.split(512);
    Survey two = one.on(shards.map());
    assertThat(two.ruleObstacle(TAGS.withPin(1, 600)).orElseThrow())
        .contains("move (1) across databases 1+2", "--force");
    assertThat(two.ruleObstacle(TAGS.withPin(1, 600).withPin(2, 700))).isEmpty();
    assertThat(two.ruleObstacle(TAGS.withPin(3, 600))).isEmpty();
  }

  @Test
  void aPinStaysWhileRequestsRelyOnIt() {
    InMemoryShards shards = new InMemoryShards(TAGS.withPin(1, 600));
    shards.split(512);
    assertThat(isRefused(shards, "rename a b", false)).isFalse();
    assertThat(survey(shards).ruleObstacle(TAGS)).isEmpty();
    assertThat(isRefused(shards, "rename a zz", false)).isFalse();
    assertThat(survey(shards).ruleObstacle(TAGS).orElseThrow())
        .contains("rename (1) in database 1");
  }

  @Test
  void aGuardThatMayBeIncompleteAllowsOnlyAForcedSplit() {
    var map = new InMemoryShards(TAGS).map();
    Survey survey = survey(map, SplitGuard.EMPTY.lacking("of a test"));
    assertThat(survey.splitObstacle(map.dataGroups().get(0), 512, false)).isPresent();
    assertThat(survey.splitObstacle(map.dataGroups().get(0), 512, true)).isEmpty();
  }

  private static Survey survey(InMemoryShards shards) {
    SplitGuard guard = new SplitGuard(shards.crossings().take(), Duration.ZERO, Optional.empty());
    return survey(shards.map(), guard);
  }

  private static Survey survey(ClusterMap map, SplitGuard guard) {
    return new Survey(
        map,
        Map.of(),
        Map.of(),
        Set.of(),
        guard,
        new Census(map, List.of(), List.of()),
        FeatureLevel.NEWEST);
  }

  private static boolean isRefused(InMemoryShards shards, String request, boolean divides) {
    var policy = new StorePolicy(any -> true, divides, StorePolicy.DEFAULT_WORK_MAX, () -> true);
    RedisStore store = new ReplicatedRedisStore(shards, shards, policy);
    RedisCommand command = parse(request);
    new CrossingCounter(shards, policy, shards.crossings())
        .count(request.contains(";") ? "multi" : request.split(" ", 2)[0], command);
    return isRefusal(store.execute(command, TestOptions.INLINE).join().value());
  }

  private static boolean isRefusal(RedisReply reply) {
    return reply instanceof RedisReply.Array array
        ? array.replies().stream().anyMatch(GuardedRequestsTest::isRefusal)
        : reply instanceof RedisReply.Error error && error.code().equals("CROSSSLOT");
  }

  private static RedisCommand parse(String request) {
    List<RedisCommand> calls = new ArrayList<>();
    int database = 1;
    for (String call : request.split(";", 0)) {
      String[] words = call.split(" ", 0);
      List<Bytes> arguments = Stream.of(words).map(Bytes::utf8).toList();
      if (words[0].equals("select")) {
        database = Integer.parseInt(words[1]);
      } else {
        RedisCommand parsed = CommandTable.parse(words[0], arguments, database).orElseThrow();
        calls.add(
            parsed instanceof RedisListing
                ? CommandTable.listingWithin(arguments, database)
                : parsed);
      }
    }
    return calls.size() == 1 ? calls.get(0) : new RedisTransaction(Map.of(), calls);
  }
}
