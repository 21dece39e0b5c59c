package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.backup.RestoreCommand;
import io.raftwood.backup.RestoreMachine;
import io.raftwood.backup.RestoreResult;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.WorkAccount;
import io.raftwood.raft.apply.EntryApplier;
import io.raftwood.raft.apply.StateHash;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.MeteredView;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.TransactionCodec;
import io.raftwood.raft.transaction.TransactionResult;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.LimitErrors;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.codec.InvocationCodec;
import io.raftwood.storage.StorageBatch;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What scripts do to the rows, and where they end. */
class ScriptingTest {
  private static final String WRITE = "redis.call('set','a','new') redis.call('hset','h','f','v') ";
  private static final String ENDLESS = "while true do pcall(function() while true do end end) end";

  private final InMemoryRedis redis = new InMemoryRedis();

  @Test
  void objectsThatOneScriptCreatesAreDistinct() {
    eval(
        "for i=1,3 do redis.call('sadd','s'..i,i) end redis.call('del','s1') redis.call('sadd','s1','x')");
    redis.call("sadd", "later", "y");

    assertThat(eval("return redis.call('sunion','s1')")).isEqualTo(bulks("x"));
    assertThat(eval("return redis.call('sunion','s2')")).isEqualTo(bulks("2"));
    assertThat(eval("return redis.call('sunion','later')")).isEqualTo(bulks("y"));
  }

  @Test
  void anErrorKeepsTheWritesBeforeIt() {
    assertThat(eval(WRITE + "error('late')")).isInstanceOf(RedisReply.Error.class);
    assertThat(redis.call("exists", "a", "h")).isEqualTo(new RedisReply.Number(2));
  }

  @Test
  void aScriptAtALimitChangesNothing() {
    redis.call("set", "a", "old");
    Map.of(
            ENDLESS,
            LimitErrors.SCRIPT_STEPS,
            "local s='x' while true do s=s..s end",
            RedisErrors.SCRIPT_MEMORY,
            "return string.rep('x',9e6)",
            LimitErrors.SCRIPT_SIZE,
            "local t={string.rep('x',1e4)} for i=1,60 do t={t,t} end return t",
            LimitErrors.SCRIPT_SIZE,
            "local v=string.rep('x',1e6) for i=1,199 do redis.pcall('hset','h',i,v) end",
            RedisErrors.SCRIPT_ROWS,
            "redis.call('setrange','b',1e6,'x') while true do redis.pcall('bitpos','b',0) end",
            RedisErrors.SCRIPT_WORK)
        .forEach((script, error) -> {
          assertThat(eval(WRITE + script)).as(script).isEqualTo(error);
          assertThat(redis.call("get", "a")).isEqualTo(bulk("old"));
          assertThat(redis.call("dbsize")).isEqualTo(new RedisReply.Number(1));
          assertThat(redis.tablet().openReaders()).isZero();
        });
  }

  @Test
  void inATransactionOnlyTheScriptIsUndone() {
    List<RedisCommand> commands =
        List.of(
            parse("set", "a", "old"), parse("eval", WRITE + ENDLESS, "0"), parse("mget", "a", "h"));

    assertThat(execute(new RedisTransaction(Map.of(), commands)))
        .isEqualTo(
            new RedisReply.Array(
                List.of(
                    RedisReply.OK,
                    LimitErrors.SCRIPT_STEPS,
                    new RedisReply.Array(List.of(bulk("old"), RedisReply.NIL)))));
  }

  @Test
  void endlessScriptsOfOneEntryDoNotAddUp() {
    List<Bytes> results =
        apply(redis.tablet().newBatch(), Collections.nCopies(100, logged(ENDLESS)));

    assertThat(results.stream().map(TransactionCodec::result).skip(2))
        .containsOnly(new TransactionResult.Crowded());
  }

  @Test
  void timeAndChanceComeFromTheEntry() {
    Command script =
        logged(
            "for i=1,50 do redis.call('sadd','s',i) end local t=redis.call('time')"
                + " redis.call('mset',t[1],t[2],'r',math.random(1e9),'p',redis.call('spop','s'),"
                + "'m',redis.call('srandmember','s'))");
    StorageBatch one = redis.tablet().newBatch();
    StorageBatch other = redis.tablet().newBatch();
    apply(one, List.of(script));
    apply(other, List.of(script));

    assertThat(StateHash.of(one)).isEqualTo(StateHash.of(other));
    redis.tablet().commit(one);
    assertThat(redis.call("get", "1234")).isEqualTo(bulk("567000"));
  }

  /** Replicas of all builds have to stop a script at the same step: prices need a new level. */
  @ParameterizedTest
  @CsvSource({"6, 10358", "7, 8110"})
  void thePriceOfAScriptIsFixed(int level, long price) {
    InMemoryRedis group = new InMemoryRedis(level);
    group.call("hset", "h", "f", "v", "g", "w");
    String script =
        "return {redis.call('hgetall',KEYS[1]),redis.sha1hex(ARGV[1]),redis.pcall('x',1.5)}";
    Bytes query = payload(parse("eval_ro", script, "1", "h", "text"));
    for (String compiled : List.of("now", "before")) {
      WorkAccount account = WorkAccount.of(Long.MAX_VALUE);
      MeteredView view = new MeteredView(group.tablet().newBatch(), account);
      new RedisMachine().queryWithin(new QueryContext(view, 0, level), query);
      assertThat(account.spent()).as("compiled " + compiled).isEqualTo(price);
    }
  }

  @Test
  void aBriefScriptGivesUpEarly() {
    for (String script :
        List.of(
            "for i=1,1e5 do end return 1", "local t={'x'} for i=1,14 do t={t,t} end return t")) {
      GenericCommand read = (GenericCommand) parse("eval_ro", script, "0");
      assertThat(execute(read.inMode(Invocation.Mode.BRIEF))).isEqualTo(RedisErrors.LONG);
      assertThat(execute(read)).isNotInstanceOf(RedisReply.Error.class);
    }
  }

  @Test
  void aWriteCommandThatOnlyReadsRunsWhileDisksAreFull() {
    redis.call("set", "a", "old");
    GenericCommand script = (GenericCommand) parse("eval", "return redis.call('getex','a')", "0");

    assertThat(execute(script.inMode(Invocation.Mode.REMOVE_ONLY))).isEqualTo(bulk("old"));
  }

  @Test
  void theOldestTextsMakeRoomAndAFlushLeavesNoRows() {
    long rows = StateHash.of(redis.tablet().newBatch()).rows();
    String comment = "--" + "x".repeat((1 << 20) - 100) + "\n";
    String[] shas = new String[33];
    for (int i = 0; i < shas.length; i++) {
      shas[i] =
          ((RedisReply.Bulk) redis.call("script", "load", comment + "return " + i))
              .value()
              .toUtf8();
    }

    assertThat(redis.call("evalsha", shas[1], "0")).isEqualTo(RedisErrors.NO_SCRIPT);
    assertThat(redis.call("evalsha", shas[2], "0")).isEqualTo(new RedisReply.Number(2));
    assertThat(redis.call("script", "load", comment + comment))
        .isEqualTo(RedisReply.Error.of("a script has at most 1048576 bytes, not 2096958"));
    assertThat(redis.call("script", "flush")).isEqualTo(RedisReply.OK);
    assertThat(StateHash.of(redis.tablet().newBatch()).rows()).isEqualTo(rows);
  }

  @Test
  void anErrorThatQuotesALongScriptIsCut() {
    byte[] notUtf8 = new byte[100_000];
    Arrays.fill(notUtf8, (byte) 0xff);
    Bytes script = Bytes.utf8("#!").concat(Bytes.wrap(notUtf8)).concat(Bytes.utf8("\n"));

    assertThat(redis.call(List.of(Bytes.utf8("script"), Bytes.utf8("load"), script)))
        .isInstanceOf(RedisReply.Error.class);
  }

  @Test
  void argumentsAreNotCopiedBeyondTheLimitOfACommand() {
    assertThat(eval("local s=string.rep('x',2e7) return redis.pcall('mset',s,s,s,s,s,s)"))
        .isEqualTo(RedisReply.Error.of("a command has at most 33620991 bytes"));
  }

  @Test
  void loadedScriptsAreNoObstacleToARestore() {
    redis.call("script", "load", "return 1");
    ApplyContext context = new ApplyContext(redis.tablet().newBatch(), 9, 0, FeatureLevel.NEWEST);
    Bytes begin = new RestoreCommand.Begin(Bytes.wrap(new byte[16])).encode();

    assertThat(RestoreResult.decode(new RestoreMachine(List.of()).apply(context, begin)).status())
        .isEqualTo(RestoreResult.Status.DONE);
  }

  private static List<Bytes> apply(StorageBatch batch, List<Command> commands) {
    EntryApplier applier = new EntryApplier(List.of(new RedisMachine()));
    Command raise = new KernelCommand.RaiseLevel(FeatureLevel.NEWEST).toCommand();
    applier.apply(batch, 1, 1, EntryCodec.encode(0, List.of(raise)));
    return applier.apply(batch, 2, 1, EntryCodec.encode(1_234_567, commands)).results();
  }

  private static Command logged(String script) {
    Transaction.Step step =
        new Transaction.Step(true, Family.REDIS.id(), payload(parse("eval", script, "0")));
    return Command.of(
        Family.TRANSACTION.id(),
        TransactionCodec.encode(Transaction.large(List.of(), List.of(step))));
  }

  private static Bytes payload(RedisCommand command) {
    return InvocationCodec.encode(((GenericCommand) command).invocation());
  }

  private RedisReply eval(String script) {
    return redis.call("eval", script, "0");
  }

  private RedisReply execute(RedisCommand command) {
    return redis.execute(command, TestOptions.INLINE).join().value();
  }

  private static RedisCommand parse(String... arguments) {
    return CommandTable.parse(Stream.of(arguments).map(Bytes::utf8).toList()).orElseThrow();
  }

  private static RedisReply bulk(String text) {
    return new RedisReply.Bulk(Bytes.utf8(text));
  }

  private static RedisReply bulks(String text) {
    return new RedisReply.Array(List.of(bulk(text)));
  }
}
