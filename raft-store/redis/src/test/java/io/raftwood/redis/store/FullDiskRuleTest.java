package io.raftwood.redis.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.level.FeatureLevel;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.Wakeups;
import io.raftwood.redis.codec.RedisWriteCodec;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.syntax.CommandSignature;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What each write counts as while disks are full, in scripts and outside, at each level. */
class FullDiskRuleTest {
  private static final List<String> DATA =
      calls(
          """
          set k 1, hset h f 1, sadd s m, zadd z 1 m, rpush l m, rpush queue job, xadd x 1-1 f v,
          xgroup create x g 0, xreadgroup group g c streams x >, xadd x 1-2 f v, geoadd geo 1 1 m,
          json.set j $ [1,true,"s"]\
          """);

  private static final List<String> TAKING =
      calls(
          """
          lpop l, rpop l, lmpop 1 l left, lmove l n left left, rpoplpush l n, lrem l 1 m, zrem z m,
          zpopmin z, zpopmax z, zmpop 1 z min, xreadgroup group g c streams x >, xack x g 1-1\
          """);

  private static final List<String> TAKING_FROM_8 =
      calls(
          """
          blpop l 0, brpop l 0, blmpop 0 1 l left, blmove l n left left 0, brpoplpush l n 0,
          bzpopmin z 0, bzpopmax z 0, bzmpop 0 1 z min, xclaim x g d 0 1-1, xautoclaim x g d 0 0\
          """);

  private static final List<String> ADDING_NOTHING =
      calls(
          """
          del k, unlink k, getdel k, delex k, delifeq k 1, hdel h f, hgetdel h fields 1 f, srem s m,
          spop s, zremrangebyrank z 0 1, zremrangebyscore z 0 1, zremrangebylex z - +, ltrim l 1 0,
          xdel x 1-1, xtrim x maxlen 0, xgroup setid x g 0, xgroup destroy x g,
          xgroup delconsumer x g c, publish c m, spublish c m, getex k, sort l alpha,
          georadius geo 1 1 1 km, rpop n, zpopmin n, zrem z n, blpop n 0, rpoplpush l l,
          blmove l l left left 0, xreadgroup group g c streams x 0, xautoclaim x g d 99999 0\
          """);

  private static final List<String> RECORDING =
      calls(
          """
          set n 1, set n 1 get, set n 1 ifne 2, setex n 9 1, psetex n 9 1, setnx n 1, incr k,
          incrby k 1, decr k, decrby k 1, hset h n 1, hmset h n 1, hsetnx h n 1, hincrby h f 1,
          sadd s n, zadd z 1 n, zincrby z 1 m, lpush l n, rpush l n, xadd x * f v, expire k 9,
          pexpire k 9, expireat k 9, pexpireat k 9, persist k, hsetex h fields 1 n 1,
          hgetex h ex 9 fields 1 f, hexpire h 9 fields 1 f, hpexpire h 9 fields 1 f,
          hexpireat h 9 fields 1 f, hpexpireat h 9 fields 1 f, hpersist h fields 1 f\
          """);

  private static final List<String> RECORDING_FROM_8 = calls("getset k 1, hincrbyfloat h f 1");

  private static final List<String> GROWING =
      calls(
          """
          mset n 1, msetnx n 1, getex k ex 9, append k 1, setrange k 1 1, incrbyfloat k 1, rename k n,
          renamenx k n, copy k n, copy k n db 1, move k 1, smove s n m, sinterstore n s,
          sunionstore n s, sdiffstore n s, zrangestore n z 0 1, zunionstore n 1 z, zinterstore n 1 z,
          zdiffstore n 1 z, lpushx l n, rpushx l n, lset l 0 n, linsert l before m n, xsetid x 9-9,
          xgroup create x n 0, xgroup createconsumer x g n, setbit k 1 1, bitop not n k,
          bitfield k set u8 0 1, pfadd n m, pfmerge n, geoadd geo 2 2 n, sort l alpha store n,
          geosearchstore n geo frommember m byradius 1 km, georadius geo 1 1 1 km store n,
          georadiusbymember geo m 1 km store n\
          """);

  private static final List<String> ADDING_NOTHING_FROM_9 =
      calls("json.del j $[0], json.forget j, json.clear j, json.arrpop j, json.arrtrim j $ 0 0");

  private static final List<String> GROWING_FROM_9 =
      calls(
          """
          json.set n $ 1, json.mset n $ 1, json.merge n $ 1, json.numincrby j $[0] 1,
          json.nummultby j $[0] 2, json.toggle j $[1], json.strappend j $[2] "s", json.arrappend j $ 1,
          json.arrinsert j $ 0 1, bf.reserve n 0.1 9, bf.add n m, bf.madd n m, bf.insert n items m,
          bf.loadchunk n 1 m\
          """);

  private static final List<String> FLUSHING = calls("flushdb, flushall");

  private static final List<String> NOT_IN_SCRIPTS =
      calls(
          """
          eval, evalsha, script load, script flush, restore, restore-asking, fcall, function load,
          function delete, function flush, function restore\
          """);

  private static final List<String> ALL =
      join(List.of(TAKING, TAKING_FROM_8, ADDING_NOTHING, RECORDING, RECORDING_FROM_8, GROWING));

  @Test
  void everyWriteHasASample() {
    List<String> samples =
        join(List.of(ALL, ADDING_NOTHING_FROM_9, GROWING_FROM_9, FLUSHING, NOT_IN_SCRIPTS));

    assertThat(CommandTable.forms())
        .filteredOn(CommandSignature::writes)
        .map(form -> form.name().replace('|', ' ') + " ")
        .allMatch(name -> samples.stream().anyMatch(call -> (call + " ").startsWith(name)));
  }

  @ParameterizedTest
  @ValueSource(ints = {6, 7})
  void scriptsKeepTheOutcomesOfReleasedLevels(int level) {
    assertScripts(level, TAKING, join(List.of(RECORDING_FROM_8, GROWING)));
  }

  @Test
  void scriptsCountWhatClientsDo() {
    assertScripts(FeatureLevel.NEWEST, join(List.of(TAKING, TAKING_FROM_8)), GROWING);
  }

  @Test
  void documentsMayOnlyShrinkAndFiltersNotChange() {
    assertThat(join(List.of(ADDING_NOTHING_FROM_9, GROWING_FROM_9)))
        .filteredOn(call -> !runs(FeatureLevel.NEWEST, call))
        .isEqualTo(GROWING_FROM_9);
  }

  private static void assertScripts(int level, List<String> taking, List<String> refused) {
    // Level 6 replies with an error to what it does not know, before it looks at the disks.
    Predicate<String> known = call -> level > 6 || !call.matches("h.* fields .*|.* ifne .*");
    List<String> all = join(List.of(ALL, FLUSHING));

    assertThat(all)
        .filteredOn(call -> !runs(level, call))
        .isEqualTo(
            join(List.of(RECORDING, RECORDING_FROM_8, GROWING)).stream().filter(known).toList());
    assertThat(all).filteredOn(call -> runs(level, call, "set result 1")).isEqualTo(taking);
    assertThat(all).filteredOn(call -> !runs(level, "rpop queue", call)).isEqualTo(refused);
  }

  @Test
  void clientsEarnByWhatScriptsCountExceptRemovalsByName() {
    assertThat(ALL)
        .filteredOn(FullDiskRuleTest::earns)
        .isEqualTo(
            join(List.of(TAKING, TAKING_FROM_8)).stream()
                .filter(call -> !call.matches("(lrem|zrem|xack) .*"))
                .toList());
  }

  @Test
  void clientsSpendOnWhatScriptsMayWrite() {
    assertThat(ALL)
        .filteredOn(call ->
            !new WorkerAllowance(new QueueBacklogs(() -> 0, database -> 0))
                .spend(List.of(parse("zrem z m"), parse(call)), 0))
        .isEqualTo(GROWING);
  }

  @Test
  void aLimitAlsoAcceptsWhatKeepsTheSize() {
    List<String> keeping =
        ALL.stream().filter(call -> parse(call).has(CommandFlag.KEEPS_SIZE)).toList();
    assertThat(keeping)
        .map(call -> call.split(" ", 2)[0])
        .isEqualTo(
            calls(
                """
                expire, pexpire, expireat, pexpireat, persist, hgetex, hexpire, hpexpire, hexpireat,
                hpexpireat, hpersist, getex, rename, renamenx, smove\
                """));
    assertThat(join(List.of(RECORDING, RECORDING_FROM_8, GROWING)))
        .filteredOn(call -> runs(FeatureLevel.NEWEST, Invocation.Mode.AT_LIMIT, call))
        .isEqualTo(keeping);
  }

  @Test
  void theTagOfARecordAgreesWithItsFlag() {
    assertThat(ALL)
        .map(FullDiskRuleTest::parse)
        .filteredOn(RedisWrite.class::isInstance)
        .isNotEmpty()
        .allMatch(write ->
            write.has(CommandFlag.ALLOWED_WHEN_FULL)
                == RedisWriteCodec.removes(RedisWriteCodec.encode((RedisWrite) write)));
  }

  @Test
  void writesThatFillAQueueOrPublishCanWakeAWorker() {
    assertThat(join(List.of(ALL, calls("restore n 0 dump, restore-asking n 0 dump"))))
        .filteredOn(call -> Wakeups.kindOf(parse(call)).isPresent())
        .map(call -> call.split(" ", 2)[0])
        .hasSameElementsAs(
            calls(
                """
                lpush, rpush, lpushx, rpushx, linsert, lmove, rpoplpush, blmove, brpoplpush, xadd, sort,
                copy, move, rename, renamenx, geoadd, geosearchstore, georadius, georadiusbymember,
                zadd, zincrby, zrangestore, zunionstore, zinterstore, zdiffstore, publish, spublish,
                restore, restore-asking\
                """));
  }

  private static boolean earns(String call) {
    RedisReply reply = filled(FeatureLevel.NEWEST).call(call.split(" "));
    assertThat(reply).as(call).isNotInstanceOf(RedisReply.Error.class);
    WorkerAllowance allowance = new WorkerAllowance(new QueueBacklogs(() -> 0, database -> 0));
    if (WorkerAllowance.takesJobs(parse(call))) {
      allowance.earn(parse(call), reply, read -> new CompletableFuture<>());
    }
    return allowance.spend(List.of(parse("set result 1")), 1);
  }

  /** Whether full disks accept a script of these calls. */
  private static boolean runs(int level, String... calls) {
    return runs(level, Invocation.Mode.REMOVE_ONLY, calls);
  }

  private static boolean runs(int level, Invocation.Mode mode, String... calls) {
    StringBuilder text = new StringBuilder();
    for (String call : calls) {
      text.append("redis.pcall('%s');".formatted(call.replace(" ", "','")));
    }
    GenericCommand script = (GenericCommand) parse("eval " + text + " 0");
    RedisReply reply =
        filled(level).execute(script.inMode(mode), TestOptions.INLINE).join().value();
    if (reply instanceof RedisReply.Error error) {
      assertThat(error.code()).as("%s: %s", text, error).isEqualTo("OOM");
      return false;
    }
    return true;
  }

  private static InMemoryRedis filled(int level) {
    InMemoryRedis redis = new InMemoryRedis(level);
    DATA.forEach(call -> redis.call(call.split(" ")));
    return redis;
  }

  private static RedisCommand parse(String call) {
    return CommandTable.parse(Stream.of(call.split(" ")).map(Bytes::utf8).toList()).orElseThrow();
  }

  private static List<String> calls(String text) {
    return List.of(text.split(",\\s"));
  }

  private static List<String> join(List<List<String>> lists) {
    return lists.stream().flatMap(List::stream).toList();
  }
}
