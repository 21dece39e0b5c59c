package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.GoldenFile;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.InternalCommand;
import io.raftwood.redis.InternalCommand.Outcome;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.ReceiptOwner;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.codec.InvocationCodec;
import io.raftwood.redis.machine.blocking.BlockingCommands;
import io.raftwood.redis.machine.blocking.ReceiptCommands;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.syntax.BlockingPop;
import io.raftwood.slot.SlotRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What replicas keep of the pops of blocked clients. */
class ReceiptsTest {
  private static final ReceiptOwner OWNER = new ReceiptOwner("n2", 7);
  private static final RedisReply FINISHED = new RedisReply.Number(1);

  private final InMemoryRedis redis = new InMemoryRedis();
  private int database;

  private static List<Bytes> arguments(String command) {
    return Stream.of(command.split(" ")).map(Bytes::utf8).toList();
  }

  private String call(String command) {
    return text(redis.callIn(database, arguments(command)));
  }

  private static String text(RedisReply reply) {
    return BlockingCommands.leaves(reply)
        .map(leaf -> leaf instanceof RedisReply.Bulk bulk ? bulk.value().toUtf8() : leaf)
        .map(leaf -> leaf instanceof RedisReply.Number number ? number.number() : leaf)
        .map(Object::toString)
        .collect(Collectors.joining(" "));
  }

  private <T> RedisReply send(InternalCommand<T> kind, T fields) {
    Set<CommandFlag> flags =
        Set.of(CommandFlag.WRITE, CommandFlag.RETURNS_DATA, CommandFlag.LONG_REPLY);
    GenericCommand command = new GenericCommand(kind.with(fields, database), List.of(), flags);
    return redis.execute(command, TestOptions.INLINE).join().value();
  }

  private List<RedisReply> take(long serial, String command) {
    InternalCommand.Take take = new InternalCommand.Take(OWNER, serial, true, arguments(command));
    return ((RedisReply.Array) send(InternalCommand.TAKE, take)).replies();
  }

  private static Outcome delivered(long serial, List<RedisReply> taken) {
    return new Outcome(serial, ((RedisReply.Number) taken.get(0)).number());
  }

  private RedisReply settle(long floor, Outcome... outcomes) {
    return send(
        InternalCommand.SETTLE, new InternalCommand.Settle(OWNER, floor, List.of(outcomes)));
  }

  private List<Bytes> rows() {
    List<Bytes> keysAndValues = new ArrayList<>();
    try (StorageCursor rows = redis.tablet().scan(Keyspace.RECEIPT.range())) {
      while (rows.next()) {
        keysAndValues.addAll(List.of(rows.key(), rows.value()));
      }
    }
    return keysAndValues;
  }

  @Test
  void elementsGoBackToTheirEndsInTheirOrder() {
    database = 9;
    call("rpush q a b c d e f g");
    take(1, "blpop q 0");
    take(2, "blmpop 0 1 q right count 2");
    take(3, "blmpop 0 1 q left count 2");
    take(4, "brpop q 0");
    assertThat(call("lrange q 0 -1")).isEqualTo("d");

    database = 0;
    settle(5);

    database = 9;
    assertThat(call("lrange q 0 -1")).isEqualTo("a b c d e f g");
  }

  @Test
  void aMemberGoesBackWithItsScoreUnlessItHasANewerOne() {
    call("zadd z -inf a 0.1 b 3 c");
    take(1, "bzmpop 0 1 z min count 3");
    call("zadd z 0 c");

    settle(2);

    assertThat(call("zrangebyscore z -inf -inf")).isEqualTo("a");
    assertThat(call("zrangebyscore z 0.1 0.1")).isEqualTo("b");
    assertThat(call("zrangebyscore z 0 0")).isEqualTo("c");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "del q",
        "unlink q",
        "flushdb",
        "flushall",
        "set q v",
        "copy other q replace",
        "rename other q",
        "sort other alpha store q",
        "zunionstore q 1 none",
        "eval return(redis.call('del','q')) 0"
      })
  void nothingGoesBackToAKeyThatWasDeletedOrReplaced(String command) {
    for (String pushed : List.of("a", "a b")) {
      database++;
      call("rpush other x");
      call("rpush q " + pushed);
      take(database, "blpop q 0");
      call(command);
      String left = call("type q") + call("lrange q 0 -1");

      settle(database + 1);

      assertThat(call("type q") + call("lrange q 0 -1")).isEqualTo(left);
    }
  }

  @ParameterizedTest
  @CsvSource({"rpush q b,a b", "del other,a", "ltrim q 1 0,a"})
  void otherCommandsLeaveTheWayBackOpen(String command, String elements) {
    call("rpush q a");
    take(1, "blpop q 0");
    call(command);
    redis.callIn(1, arguments("del q"));
    redis.callIn(1, arguments("flushdb"));

    settle(2);

    assertThat(call("lrange q 0 -1")).isEqualTo(elements);
  }

  @Test
  void aPopAfterADeletionGoesBackAndOneBeforeItIsStillAnswered() {
    call("rpush q old");
    List<RedisReply> first = take(1, "blpop q 0");
    call("del q");
    call("rpush q new");
    take(2, "blpop q 0");

    assertThat(take(1, "blpop q 0")).isEqualTo(first);
    settle(3);

    assertThat(call("lrange q 0 -1")).isEqualTo("new");
  }

  @ParameterizedTest
  @CsvSource({"400,600", "1000,-2"})
  void aKeyThatComesBackExpiresWhenItWouldHave(long millis, String left) {
    call("rpush q a");
    call("pexpire q 1000");
    take(1, "blpop q 0");
    redis.pass(millis);

    settle(2);

    assertThat(call("pttl q")).isEqualTo(left);
  }

  @Test
  void aSecondPopUnderADeliveredSerialGoesBack() {
    call("rpush q a b");
    Outcome first = delivered(2, take(2, "blpop q 0"));
    settle(1, first);
    take(2, "blpop q 0");

    settle(1, first);

    assertThat(call("lrange q 0 -1")).isEqualTo("b");
  }

  @Test
  void aTakeSettlesEarlierOnesOfAnyDatabaseAndCanBeRepeated() {
    call("rpush q a b");
    Outcome first = delivered(1, take(1, "blpop q 0"));
    take(2, "blpop q 0");
    database = 9;
    call("rpush q c d");
    var both =
        new InternalCommand.TakeAndSettle(
            new InternalCommand.Take(OWNER, 3, true, arguments("blpop q 0")),
            0,
            new InternalCommand.Settle(OWNER, 3, List.of(first)));

    RedisReply reply = send(InternalCommand.TAKE_AND_SETTLE, both);

    assertThat(text(reply)).endsWith(" q c 1");
    assertThat(send(InternalCommand.TAKE_AND_SETTLE, both)).isEqualTo(reply);
    database = 0;
    assertThat(take(1, "blpop q 0")).endsWith(RedisReply.NO_ARRAY);
    assertThat(call("lrange q 0 -1")).isEqualTo("b");
  }

  @Test
  void longReceiptsAreSettledInSeveralCommands() {
    for (int serial = 1; serial <= 4; serial++) {
      call("rpush q " + "x".repeat(3 << 20) + serial);
      take(serial, "blpop q 0");
    }

    assertThat(settle(5)).isNotEqualTo(FINISHED);
    assertThat(settle(5)).isEqualTo(FINISHED);
    assertThat(call("lrange q 0 -1").replace("x", "")).isEqualTo("1 2 3 4");
  }

  @Test
  void nothingGoesBackToAKeyThatHasExpiredThoughNoPurgeHasCome() {
    for (String key : List.of("absent", "renewed")) {
      call("rpush " + key + " a b");
    }
    take(1, "blpop absent 0");
    take(2, "blpop renewed 0");
    call("pexpire absent 1000");
    call("pexpire renewed 1000");
    redis.pass(1000);
    call("rpush renewed c");

    settle(3);

    assertThat(List.of(call("lrange absent 0 -1"), call("lrange renewed 0 -1")))
        .containsExactly("", "c");
  }

  @Test
  void aBackupHoldsAReceiptAsAnElement() {
    call("rpush q a b");
    call("zadd z 1 m");
    take(1, "blpop q 0");
    take(2, "bzpopmax z 0");

    try (StorageSnapshot view =
        UndeliveredElements.putBack(redis.tablet().snapshot(), 9, redis.clockMillis())) {
      assertThat(new RecordArchive().count(view)).isEqualTo(3);
      assertThat(new RecordArchive().pageAsStored(view, Bytes.EMPTY, 1 << 20).items())
          .map(item -> ElementItem.decode(item))
          .map(item -> (item.type() == ObjectType.LIST ? item.value() : item.element()).toUtf8())
          .containsExactly("a", "b", "m");
    }
    assertThat(call("lrange q 0 -1")).isEqualTo("b");
    assertThat(redis.tablet().openReaders()).isZero();
  }

  @Test
  void allThatNodesSendPassesAFullDiskAndNoClientCanSendIt() {
    for (CommandSpec spec : ReceiptCommands.ALL) {
      List<Bytes> arguments = arguments(spec.form().name() + " x");
      Invocation invocation =
          new Invocation(arguments, 0, SlotRange.ALL, 0, Invocation.Mode.NORMAL);
      assertThat(new RedisMachine().adds(InvocationCodec.encode(invocation))).isFalse();
      int level = spec.form().name().equals(InternalCommand.TAKE_AND_SETTLE.name()) ? 7 : 6;
      assertThat(spec.level()).isEqualTo(level);
      assertThat(CommandTable.parse(arguments)).isEmpty();
      assertThat(call("eval return(redis.pcall(ARGV[1],'x')) 0 " + spec.form().name()))
          .contains("Unknown Redis command");
    }
  }

  @Test
  void theRowsAreFixed() {
    call("rpush q a");
    call("pexpire q 1000");
    settle(3);
    take(3, "brpop q 0");
    send(InternalCommand.FLUSH, 0);

    GoldenFile golden = GoldenFile.read("blocking-1.hex");
    assertThat(rows())
        .containsExactlyElementsOf(
            Stream.of("owner", "receipt", "mark", "flushed")
                .flatMap(row -> Stream.of(golden.get(row + " key"), golden.get(row + " value")))
                .toList());
  }

  @Test
  void aPopWithExtremeArgumentsThatGoesBackChangesNothing() {
    SplittableRandom random = new SplittableRandom(Long.getLong("raftwood.redis.seed", 20261228));
    GenericCalls calls = new GenericCalls(random, GenericCalls.OF_BLOCKING);
    ExtremeArguments extreme = new ExtremeArguments(random);
    int popped = 0;
    for (long serial = 1; serial < 2000; serial++) {
      List<Bytes> call = random.nextBoolean() ? calls.next() : extreme.any(calls.next());
      if (!isPop(call)) {
        redis.call(calls.next());
        continue;
      }
      List<String> before = contents();
      send(InternalCommand.TAKE, new InternalCommand.Take(OWNER, serial, false, call));
      popped += contents().equals(before) ? 0 : 1;
      assertThat(settle(serial + 1)).isEqualTo(FINISHED);
      assertThat(contents()).as("serial %d", serial).isEqualTo(before);
    }
    assertThat(popped).isGreaterThan(10);
  }

  private static boolean isPop(List<Bytes> call) {
    try {
      return CommandTable.parse(call).orElseThrow().has(CommandFlag.BLOCKING)
          && BlockingPop.parse(call).target().isEmpty();
    } catch (RedisSyntaxException e) {
      return false;
    }
  }

  private List<String> contents() {
    return Stream.of("a", "b", "c")
        .map(key -> call("lrange " + key + " 0 -1") + call("zrange " + key + " 0 -1 withscores"))
        .toList();
  }

  /** Whatever is repeated, late or given up: each element is delivered once, or in its list. */
  @Test
  void noElementIsLostOrComesTwice() {
    SplittableRandom random = new SplittableRandom(Long.getLong("raftwood.redis.seed", 20261228));
    Map<Long, List<RedisReply>> open = new TreeMap<>();
    List<String> seen = new ArrayList<>();
    int pushes = 1500;
    for (long serial = 1; serial <= pushes; serial++) {
      call("rpush q" + random.nextInt(2) + " " + serial);
      String pop = "blmpop 0 2 q0 q1 %s count %d".formatted(end(random), count(random));
      open.put(serial, take(serial, pop));
      take(Math.max(1, serial - random.nextInt(6)), pop);
      List<Outcome> outcomes = new ArrayList<>();
      for (long known : List.copyOf(open.keySet())) {
        if (random.nextInt(3) == 0) {
          outcomes.add(0, close(known, open.remove(known), random.nextInt(4) > 0, seen));
        }
      }
      long floor = open.keySet().stream().findFirst().orElse(serial + 1);
      open.keySet().forEach(known -> take(known, pop));
      for (int copies = 1 + random.nextInt(2); copies > 0; copies--) {
        assertThat(settle(floor, outcomes.toArray(Outcome[]::new))).isEqualTo(FINISHED);
      }
    }
    send(InternalCommand.RECLAIM, new InternalCommand.Reclaim(OWNER, true, true));

    seen.addAll(
        List.of((call("lrange q0 0 -1") + " " + call("lrange q1 0 -1")).strip().split(" ")));
    seen.remove("");
    assertThat(seen).hasSize(pushes).doesNotHaveDuplicates();
    assertThat(rows()).isEmpty();
  }

  private static Outcome close(
      long serial, List<RedisReply> taken, boolean arrives, List<String> seen) {
    if (!arrives) {
      return new Outcome(serial, 0);
    }
    BlockingCommands.leaves(taken.get(1)).skip(1).map(ReceiptsTest::text).forEach(seen::add);
    return delivered(serial, taken);
  }

  private static String end(SplittableRandom random) {
    return random.nextBoolean() ? "left" : "right";
  }

  private static long count(SplittableRandom random) {
    return random.nextInt(20) == 0 ? Long.MAX_VALUE : 1 + random.nextInt(2);
  }
}
