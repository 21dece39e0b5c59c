package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.ObjectSample;
import io.raftwood.fixtures.Seeds;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.machine.MeasurementMachine;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.kv.machine.SweepMachine;
import io.raftwood.kv.object.Elements;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.object.Measurement;
import io.raftwood.kv.object.MeasuringWalk;
import io.raftwood.kv.object.ObjectRow;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.row.Catalogue;
import io.raftwood.kv.row.Databases;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.kv.row.SweepRow;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.WorkAccount;
import io.raftwood.raft.apply.LevelRow;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.MeteredBatch;
import io.raftwood.raft.machine.QueryClock;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.codec.InvocationCodec;
import io.raftwood.slot.Ownership;
import io.raftwood.slot.SlotRange;
import io.raftwood.storage.OverlayBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The bytes in heads and totals equal a recount, whatever has happened, and raise no price. */
class ByteCountsTest {
  private static final int LEVEL = Feature.BYTE_COUNTS.level();
  private static final int STEPS = Integer.getInteger("raftwood.redis.calls", 4000);
  private static final int DATABASES = 2;
  private static final String UNDONE = "redis.pcall(unpack(ARGV)) redis.call('set', 'k', 'v')";
  private static final String OF_DOCUMENTS =
      "json.set $key . [1,\"$id\"]|json.mset $key . [$digit] $key [0] \"$id\"|json.del $key [$index]"
          + "|json.arrappend $key . \"$id\"|json.arrpop $key|json.clear $key|$seldom|copy a b replace";
  private static final String OF_FILTERS =
      "bf.reserve $key 0.01 $digit|bf.madd $key $id $id*30|$seldom|copy a b replace";

  private final InMemoryRedis redis = ObjectSample.newStore(LEVEL - 1);
  private final SplittableRandom random = new SplittableRandom(Seeds.chosen());

  /** Without a default, so that a new type has to bring its commands. */
  private List<Supplier<List<Bytes>>> callsOf(ObjectType type) {
    return switch (type) {
      case HASH ->
          Stream.<Supplier<List<Bytes>>>concat(
                  Stream.of(new RandomCalls(random, RandomCalls.OF_OBJECTS)::next),
                  NewerCalls.ALL.stream().map(calls -> generic(calls.template())))
              .toList();
      case SET -> List.of(new RandomCalls(random, RandomCalls.OF_OBJECTS)::next);
      case SORTED_SET -> List.of(new SortedSetCalls(random)::next, generic(GenericCalls.OF_GEO));
      case LIST -> List.of(generic(GenericCalls.OF_LISTS), generic(GenericCalls.OF_SORT));
      case STREAM -> List.of(generic(StreamCalls.OF_STREAMS), generic(StreamCalls.OF_GROUPS));
      case JSON -> List.of(generic(OF_DOCUMENTS));
      case BLOOM -> List.of(generic(OF_FILTERS));
    };
  }

  private Supplier<List<Bytes>> generic(String template) {
    return new GenericCalls(random, template)::next;
  }

  @ParameterizedTest
  @MethodSource("io.raftwood.fixtures.ObjectSample#all")
  void countsEqualARecountAfterAnyHistory(ObjectSample sample) {
    List<Supplier<List<Bytes>>> kinds = callsOf(sample.type());
    redis.apply(
        new KernelCommand.RaiseLevel(Math.max(LEVEL - 1, sample.type().level())).toCommand());
    List<Measurement> late = List.of();
    List<Bytes> backup = List.of();
    for (int step = 0; step < STEPS; step++) {
      changeGroup(step);
      send(random.nextInt(DATABASES), kinds.get(step / 100 % kinds.size()).get());
      switch (random.nextInt(200)) {
        case 0, 1, 2, 3 -> redis.apply(new KvCommand.PurgeExpired(1 + random.nextInt(20)));
        case 4, 5, 6, 7 -> redis.apply(SweepMachine.command(1 + random.nextInt(5)));
        case 8 -> redis.pass(random.nextInt(200_000));
        case 9 -> sample.writes("sample" + random.nextInt(3)).forEach(this::call);
        case 10 -> backup = ObjectSample.backup(redis);
        case 11 -> restore(backup);
        case 12 -> flushOrRename();
        case 13, 14 -> {
          log(0, late);
          late = measure(0);
        }
        default -> redis.pass(random.nextInt(3));
      }
      if (step % 20 == 0) {
        IntStream.range(0, DATABASES).forEach(this::assertCounts);
      }
    }
    sample.writes("last").forEach(this::call);
    for (int database = 0; database < DATABASES; database++) {
      log(database, measure(database));
      assertThat(assertCounts(database).unmeasured()).isZero();
    }
    assertThat(redis.applier().ownership().hasSplit()).isTrue();
  }

  private void flushOrRename() {
    call(random.nextInt(4) == 0 ? "flushdb" : "rename sample0 sample1");
  }

  /** The level rises early on; a split is prepared among the writes, and takes place. */
  private void changeGroup(int step) {
    Ownership own = redis.applier().ownership();
    if (step == STEPS / 5) {
      raise();
    } else if (step == STEPS / 2) {
      redis.apply(new KernelCommand.PrepareSplit(own.slots(), own.rule(), 0, 700).toCommand());
    } else if (step == STEPS * 9 / 10) {
      while (SweepRow.nextDatabase(redis.tablet()).isPresent()) {
        redis.apply(SweepMachine.command(1000));
      }
      List<PeerId> founders = List.of(new PeerId("n1", 1, 0));
      redis.apply(new KernelCommand.Split("data-1", 700, own.rule(), 1, founders).toCommand());
    }
  }

  private void send(int database, List<Bytes> call) {
    try {
      if (random.nextInt(10) > 0) {
        redis.callIn(database, call);
      } else if (!(CommandTable.parse(call).orElseThrow() instanceof RedisListing)) {
        // On full disks the script is aborted, and what it has removed comes back.
        GenericCommand script = script(UNDONE, call);
        redis
            .execute(
                random.nextBoolean() ? script : script.inMode(Invocation.Mode.REMOVE_ONLY),
                TestOptions.INLINE)
            .join();
      }
    } catch (RedisSyntaxException e) {
      // Some of the random calls are wrong.
    }
  }

  private static GenericCommand script(String text, List<Bytes> arguments) {
    Stream<Bytes> head = Stream.of("eval", text, "0").map(Bytes::utf8);
    return (GenericCommand)
        CommandTable.parse(Stream.concat(head, arguments.stream()).toList()).orElseThrow();
  }

  /** As in a cluster, a group that has split gets only the items of its own slots. */
  private void restore(List<Bytes> backup) {
    Ownership own = redis.applier().ownership();
    RecordArchive archive = new RecordArchive();
    List<Bytes> items =
        backup.stream()
            .filter(item -> own.slots().contains(archive.slotOf(item, own.rule())))
            .toList();
    List<RestoreRule> rules =
        Stream.of(RestoreRule.values()).filter(rule -> isRaised() || !rule.continues()).toList();
    if (!items.isEmpty()) {
      ObjectSample.restore(redis, rules.get(random.nextInt(rules.size())), items);
    }
  }

  @Test
  void aTrimBeyondTheBoundLosesTheCountAndVoidsEarlierMeasurements() {
    String large = "v".repeat(1 << 20);
    IntStream.range(0, 40).forEach(i -> call("rpush l " + large));
    raise();
    List<Measurement> early = measure(0);
    log(0, early);
    call("ltrim l 2 -1");
    assertThat(assertCounts(0).bytes()).isEqualTo(1 + 38 * (8L + large.length()));

    long read = redis.tablet().bytesRead();
    call("ltrim l 30 -1");
    assertThat(redis.tablet().bytesRead() - read).isLessThan(18 << 20);
    log(0, early);
    assertThat(assertCounts(0).unmeasured()).isOne();
    log(0, measure(0));
    assertThat(assertCounts(0).bytes()).isEqualTo(1 + 8 * (8L + large.length()));
  }

  @Test
  void aMeasurementIsOfOneObjectAndIsNoWrite() {
    Stream.of("sadd a x", "sadd b yyy", "sadd c z").forEach(this::call);
    raise();
    List<Measurement> before = measure(0);
    call("rename b a");
    long revision = found(0, Bytes.utf8("c")).modRevision();
    log(0, before);
    assertThat(assertCounts(0).unmeasured()).isOne();
    assertThat(found(0, Bytes.utf8("c")).modRevision()).isEqualTo(revision);
  }

  @Test
  void aLargeObjectIsReadInStepsWhileItChanges() {
    redis.call("eval", "for i = 1, 40000 do redis.call('rpush', 'l', i) end", "0");
    raise();
    try (MeasuringWalk walk = new MeasuringWalk()) {
      assertThat(walk.step(redis.tablet(), Ownership.INITIAL)).isEmpty();
      Stream.of("lpop l 5", "rpop l 7", "lset l -1 longer-than-it-was").forEach(this::call);
      log(0, List.of(walk.step(redis.tablet(), Ownership.INITIAL).get(0).measurement()));
    }
    assertThat(assertCounts(0).unmeasured()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"maxlen 2500", "maxlen 1800", "maxlen 10", "maxlen 0", "maxlen ~ 50"})
  void aLongTrimOfAStreamKeepsItMeasured(String trim) {
    raise();
    redis.call("eval", "for i = 1, 3000 do redis.call('xadd', 'x', '*', 'f', i * i) end", "0");
    call("xtrim x " + trim);
    assertThat(assertCounts(0).unmeasured()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "lset l 1 longer",
        "ltrim l 1 -2",
        "linsert l before b x",
        "xadd x maxlen 1 2-1 f v",
        "hsetex h fields 1 f longer"
      })
  void countingIsFreeOfCharge(String write) {
    List<Bytes> arguments = Stream.of(write.split(" ")).map(Bytes::utf8).toList();
    GenericCommand plain = (GenericCommand) CommandTable.parse(arguments).orElseThrow();
    assertThat(charges(LEVEL, plain, false)).isEqualTo(charges(LEVEL - 1, plain, false));
    GenericCommand script = script("redis.call(unpack(ARGV)) redis.call('lpop', 'l')", arguments);
    assertThat(charges(LEVEL, script, true)).isEqualTo(charges(LEVEL - 1, script, true));
  }

  private static List<Long> charges(int level, GenericCommand command, boolean inTransaction) {
    InMemoryRedis store = new InMemoryRedis(level);
    Stream.of("rpush l a b c d", "xadd x 1-1 f v", "hset h f v")
        .forEach(call -> store.call(call.split(" ")));
    OverlayBatch rows = OverlayBatch.keepingLargeRows(store.tablet());
    WorkAccount account = WorkAccount.of(WorkAccount.COMMAND_MAX);
    MeteredBatch batch =
        inTransaction
            ? MeteredBatch.ofTransaction(rows, account, level)
            : MeteredBatch.ofCommand(rows, account, level);
    ApplyContext context = new ApplyContext(batch, 9, store.clockMillis(), level);
    new RedisMachine()
        .applyWithin(context, InvocationCodec.encode(command.invocation()), () -> context);
    assertThat(rows.changes()).isPositive();
    return inTransaction
        ? List.of(account.spent(), rows.usage().heapBytes(), rows.usage().cachedBytes())
        : List.of(account.spent());
  }

  @Test
  void theFormatsAreFixed() {
    call("sadd old a b");
    raise();
    Stream.of("srem old a", "sadd new abc").forEach(this::call);
    assertThat(Stream.of("old", "new").map(Bytes::utf8).map(ObjectKeys::head))
        .map(head -> redis.tablet().get(head).orElseThrow().toHex())
        .containsExactly(
            "040201010200010001" + "00".repeat(33) + "010000",
            "040202030300010106" + "00".repeat(33));
    assertThat(redis.tablet().get(Bytes.of(5, 0)).orElseThrow().toHex())
        .isEqualTo("020000000000000202010106" + "00".repeat(53));
    List<Measurement> one = List.of(new Measurement(Bytes.utf8("k"), 3, 4, 5));
    assertThat(MeasurementMachine.command(2, one).payload().toHex()).isEqualTo("010201016b030405");
  }

  private void call(String call) {
    redis.call(call.split(" "));
  }

  private void raise() {
    redis.apply(new KernelCommand.RaiseLevel(LEVEL).toCommand());
  }

  private boolean isRaised() {
    return LevelRow.read(redis.tablet()) >= LEVEL;
  }

  private List<Measurement> measure(int database) {
    List<Measurement> all = new ArrayList<>();
    try (MeasuringWalk walk = new MeasuringWalk()) {
      for (int step = 0; step < 3 && all.isEmpty() && isRaised(); step++) {
        walk.step(Databases.in(database, redis.tablet()), redis.applier().ownership().in(database))
            .forEach(result -> all.add(result.measurement()));
      }
    }
    return all;
  }

  private void log(int database, List<Measurement> measurements) {
    if (!measurements.isEmpty()) {
      redis.apply(MeasurementMachine.command(database, measurements));
    }
  }

  /** Also one that has expired. */
  private FoundObject found(int database, Bytes name) {
    QueryContext context =
        new QueryContext(
            redis.tablet(), QueryClock.ofEntry(0), FeatureLevel.NEWEST, Ownership.INITIAL);
    return FoundObject.find(Databases.in(database, context), name).orElseThrow();
  }

  /** Recounts as clients read, and returns the totals. */
  private Catalogue.Objects assertCounts(int database) {
    StorageView rows = Databases.in(database, redis.tablet());
    Catalogue.Objects expected = Catalogue.Objects.NONE;
    try (StorageCursor heads = rows.scan(ObjectKeys.heads(SlotRange.ALL))) {
      while (heads.next()) {
        Bytes name = ObjectKeys.name(heads.key());
        if (!redis.applier().ownership().in(database).isForeign(name)) {
          expected = expected.plus(recount(database, name, ObjectRow.decode(heads.value())));
        }
      }
    }
    assertThat(Catalogue.objects(rows)).as("database %d", database).isEqualTo(expected);
    return expected;
  }

  private Catalogue.Objects recount(int database, Bytes name, ObjectRow head) {
    if (!head.count().measured()) {
      return new Catalogue.Objects(1, head.size(), 1, head.size(), 0);
    }
    long bytes = 0;
    try (Elements elements = found(database, name).from(0)) {
      while (elements.nextStored()) {
        bytes += elements.name().length() + elements.value().length();
      }
    }
    assertThat(head.count().bytes()).as("%s %s", head.type(), name).isEqualTo(bytes);
    return new Catalogue.Objects(1, head.size(), 0, 0, name.length() + bytes);
  }
}
