package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.WorkAccount;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.MeteredBatch;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.codec.InvocationCodec;
import io.raftwood.redis.codec.RedisReplyCodec;
import io.raftwood.redis.machine.script.FunctionCalls;
import io.raftwood.redis.machine.script.FunctionCommands;
import io.raftwood.redis.machine.script.LibraryCopies;
import io.raftwood.redis.script.Library;
import io.raftwood.slot.SlotRange;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What functions do here and not in Redis: their limits, prices, rows and level. */
class FunctionsTest {
  /** What a transaction pays for looking up the limits of keys. */
  private static final int LIMITS_ROW = 256;

  private static final RedisReply NOT_FOUND = RedisReply.Error.of("Function not found");
  private static final RedisReply ONE = new RedisReply.Number(1);

  private final InMemoryRedis redis = new InMemoryRedis();

  private static String library(String name, String topLevel, String body) {
    return "#!lua name=%s\n%s redis.register_function('%s', function(keys) %s end)"
        .formatted(name, topLevel, name, body);
  }

  private RedisReply load(String name, String topLevel, String body) {
    return redis.call("function", "load", "replace", library(name, topLevel, body));
  }

  private static String message(RedisReply reply) {
    return ((RedisReply.Error) reply).message();
  }

  private long work(String... call) {
    WorkAccount account = WorkAccount.of(WorkAccount.COMMAND_MAX);
    Invocation invocation =
        new Invocation(
            Stream.of(call).map(Bytes::utf8).toList(), 0, SlotRange.ALL, 1, Invocation.Mode.NORMAL);
    ApplyContext context =
        new ApplyContext(
            MeteredBatch.ofCommand(redis.tablet().newBatch(), account),
            1,
            redis.clockMillis(),
            FeatureLevel.NEWEST);
    Bytes reply = new RedisMachine().apply(context, InvocationCodec.encode(invocation));
    assertThat(RedisReplyCodec.decode(reply)).isNotInstanceOf(RedisReply.Error.class);
    return account.spent();
  }

  @Test
  void aCallCostsTheSameWhetherOrNotItsLibraryIsCompiled() {
    load("cold", "--[[" + "x".repeat(150_000) + "]]", "return 1");
    long compiled = RedisMachine.scriptBytes();
    long first = work("fcall", "cold", "0");

    assertThat(RedisMachine.scriptBytes()).isNotEqualTo(compiled);
    assertThat(work("fcall", "cold", "0")).isEqualTo(first).isEqualTo(LIMITS_ROW + 2363);
    assertThat(work("function", "load", library("small", "", "return 1")))
        .isEqualTo(LIMITS_ROW + 5766);
  }

  @Test
  void callsPayForCompilingOnceTheLibrariesOutgrowTheCache() {
    String small = "--[[" + "x".repeat(1000) + "]]";
    load("small", small, "return 1");
    long resident = work("fcall", "small", "0");
    load("dense", "local function f() " + "f()".repeat(50_000) + " end", "return 1");

    // The row of the totals is three bytes longer, too.
    assertThat(work("fcall", "small", "0") - resident)
        .isEqualTo(3 + 32L * library("small", small, "return 1").length());
    redis.call("function", "delete", "dense");
    assertThat(work("fcall", "small", "0")).isEqualTo(resident);
  }

  @Test
  void readingALibraryPaysForItsFunctions() {
    load("f", "for i = 1, 999 do redis.register_function('f' .. i, redis.log) end", "");

    // Once to find it, and once to remove it.
    assertThat(work("function", "delete", "f")).isEqualTo(LIMITS_ROW + 14_892 + 2 * 1000 * 128);
  }

  @Test
  void nothingOutlivesACall() {
    load("count", "local n = 0", "n = n + 1 return n");

    assertThat(List.of(redis.call("fcall", "count", "0"), redis.call("fcall", "count", "0")))
        .containsOnly(ONE);
  }

  @Test
  void aCompiledLibraryIsNoScript() {
    load("f", "", "return 1");
    redis.call("fcall", "f", "0");

    assertThat(message(redis.call("eval", library("f", "", "return 1"), "0")))
        .isEqualTo("Unknown lua shebang option: name=f");
  }

  @Test
  void flushesSpareLibraries() {
    load("f", "", "return redis.call('incr', keys[1])");
    redis.call("fcall", "f", "1", "k");
    redis.call("script", "flush");
    redis.call("flushall");

    assertThat(redis.call("fcall", "f", "1", "k")).isEqualTo(ONE);
  }

  @Test
  void aFunctionAtALimitChangesNothing() {
    load("f", "", "redis.call('set', 'k', 1) local s = 'x' while true do s = s .. s end");

    assertThat(redis.call("fcall", "f", "0")).isEqualTo(RedisErrors.SCRIPT_MEMORY);
    assertThat(redis.call("get", "k")).isEqualTo(RedisReply.NIL);
  }

  @Test
  void aLibraryBeyondALimitLeavesTheOldOne() {
    load("f", "", "return 1");
    String described =
        "local s = ('x'):rep(1e6) for i = 1, 99 do"
            + " redis.register_function{function_name = 'f' .. i, description = s, callback = redis.log} end";

    for (String topLevel : List.of("while true do end", "local s = ('x'):rep(2e7)", described)) {
      assertThat(message(load("f", topLevel, "return 2"))).contains("the top level exceeded");
    }
    assertThat(load("f", described.replace("99", "9"), "return 2")).isEqualTo(Library.TOO_LARGE);
    assertThat(message(load("f", " ".repeat(1 << 20), ""))).startsWith("a library has at most");
    assertThat(message(load("f".repeat(1025), "", ""))).isEqualTo("a name has at most 1024 bytes");
    assertThat(redis.call("fcall", "f", "0")).isEqualTo(ONE);
    assertThat(redis.call("fcall", "f1", "0")).isEqualTo(NOT_FOUND);
  }

  @Test
  void aFullStoreEvictsNoLibrary() {
    String large = "--[[" + "x".repeat(1_000_000) + "]]";
    for (int i = 0; i < 8; i++) {
      assertThat(load("f" + i, large, "return 1")).isInstanceOf(RedisReply.Bulk.class);
    }

    assertThat(load("more", large, "return 1")).isEqualTo(Library.TOO_LARGE);
    assertThat(load("f7", large, "return 2")).isInstanceOf(RedisReply.Bulk.class);
    assertThat(redis.call("fcall", "f0", "0")).isEqualTo(ONE);
  }

  @Test
  void scriptsOfLevel8KnowNoneOfTheCommands() {
    InMemoryRedis old = new InMemoryRedis(8);
    for (String call : List.of("'fcall','f',0", "'fcall_ro'", "'function','list'")) {
      assertThat(old.call("eval", "return redis.pcall(" + call + ")", "0"))
          .isEqualTo(RedisReply.Error.of("Unknown Redis command called from script"));
    }
  }

  @Test
  void everyCommandNeedsLevel9() {
    assertThat(
            Stream.of(FunctionCalls.ALL, FunctionCommands.ALL, LibraryCopies.ALL)
                .flatMap(List::stream))
        .allMatch(spec -> spec.level() == 9);
  }
}
