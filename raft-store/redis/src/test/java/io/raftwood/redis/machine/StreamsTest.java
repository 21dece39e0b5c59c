package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.backup.Archive.Landing;
import io.raftwood.backup.ArchivePage;
import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.Bytes;
import io.raftwood.change.KeyEvent;
import io.raftwood.change.PendingChanges;
import io.raftwood.fixtures.Checkout;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.kv.redis.StreamPart;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.codec.InvocationCodec;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@link RedisComparisonIT} cannot show of streams: time, size, work and rows. */
class StreamsTest {
  private InMemoryRedis redis = new InMemoryRedis();

  /** The reply as clients of RESP2 get it, on one line. */
  private String call(String call) {
    return shown(FirstProtocol.of(redis.call(call.split(" "))));
  }

  private static String shown(RedisReply reply) {
    if (reply instanceof RedisReply.Array array) {
      return array.replies().stream()
          .map(StreamsTest::shown)
          .collect(Collectors.joining(" ", "[", "]"));
    }
    if (reply instanceof RedisReply.Bulk bulk) {
      return bulk.value().length() > 100 ? "<long>" : bulk.value().toUtf8();
    }
    if (reply instanceof RedisReply.Number number) {
      return Long.toString(number.number());
    }
    if (reply instanceof RedisReply.Status status) {
      return status.text();
    }
    return reply instanceof RedisReply.Error error ? error.line() : "nil";
  }

  /** Entries from 1-1 on. */
  private void add(int count) {
    String script = "for i = 1, ARGV[1] do redis.call('xadd', 's', '1-*', 'f', 'v') end";
    call("xgroup create s g 0 mkstream");
    if (call("xlen s").equals("0")) {
      call("xsetid s 1-0");
    }
    assertThat(redis.call("eval", script, "0", Integer.toString(count))).isEqualTo(RedisReply.NIL);
  }

  private static String ids(int from, int to) {
    return IntStream.rangeClosed(from, to).mapToObj(i -> "1-" + i).collect(Collectors.joining(" "));
  }

  private void purge() {
    KvResult result;
    do {
      result = redis.apply(new KvCommand.PurgeExpired(500));
    } while (((KvResult.Purged) result).more());
  }

  private List<String> rows(Keyspace keyspace) {
    List<String> rows = new ArrayList<>();
    try (StorageCursor cursor = redis.tablet().scan(keyspace.range())) {
      while (cursor.next()) {
        rows.add(cursor.key().toHex() + " " + cursor.value().toHex());
      }
    }
    return rows;
  }

  @Test
  void idsAndIdleTimesComeFromReplicatedTime() {
    assertThat(call("xadd s * f v")).isEqualTo("1700000000000-0");
    assertThat(call("xadd s * f v")).isEqualTo("1700000000000-1");
    redis.pass(5);
    assertThat(call("xadd s * f v")).isEqualTo("1700000000005-0");
    call("xadd s 1800000000000-18446744073709551615 f v");
    assertThat(call("xadd s * f v")).isEqualTo("1800000000001-0");

    call("xgroup create s g 0");
    call("xreadgroup group g ann count 1 block 0 streams s >");
    redis.pass(999);
    assertThat(call("xinfo consumers s g")).isEqualTo("[[name ann pending 1 idle 999]]");
    assertThat(call("xautoclaim s g bob 1000 0 justid")).isEqualTo("[0-0 [] []]");
    redis.pass(1);
    assertThat(call("xpending s g idle 1000 - + 9")).isEqualTo("[[1700000000000-0 ann 1000 1]]");
    assertThat(call("xautoclaim s g bob 1000 0")).isEqualTo("[0-0 [[1700000000000-0 [f v]]] []]");
    assertThat(call("xpending s g - + 9")).isEqualTo("[[1700000000000-0 bob 0 2]]");
  }

  @ParameterizedTest
  @CsvSource({
    "maxlen ~ 2451, 0",
    "maxlen ~ 2450, 100",
    "maxlen ~ 10, 2500",
    "maxlen ~ 0, 2550",
    "maxlen ~ 0 limit 250, 200",
    "maxlen ~ 0 limit 99, 0",
    "minid ~ 1-100, 0",
    "minid ~ 1-299, 200",
    "minid ~ 1-2000 limit 1234, 1200",
    "minid ~ 2, 2550",
    "maxlen 1550, 1000",
    "maxlen 1549, 1001",
    "maxlen 1, 2549",
    "minid 1-2001, 2000",
    "minid 1-2551, 2550"
  })
  void aTrimLeavesTheRestAndInTheEndNoRows(String threshold, int removed) {
    add(2550);
    assertThat(call("xtrim s " + threshold)).isEqualTo(Integer.toString(removed));

    String first = removed == 2550 ? "[]" : "[[1-" + (removed + 1) + " [f v]]]";
    assertThat(call("xrange s - + count 1")).isEqualTo(first);
    assertThat(call("xdel s 1-" + removed)).isEqualTo("0");
    assertThat(call("xadd s 1-* f v")).isEqualTo("1-2551");
    purge();
    assertThat(call("xlen s")).isEqualTo(Integer.toString(2551 - removed));
    assertThat(rows(Keyspace.ELEMENT)).as("with the group").hasSize(2552 - removed);
  }

  @Test
  void theIdsOfTrimmedEntriesAreFreeOnlyAfterTheirPurge() {
    add(1500);
    call("xtrim s maxlen 0");
    assertThat(call("xsetid s 1-5")).startsWith("TRYAGAIN");
    purge();
    assertThat(call("xsetid s 1-5")).isEqualTo("OK");
    assertThat(call("xadd s 1-* new v")).isEqualTo("1-6");
    assertThat(call("xrange s - +")).isEqualTo("[[1-6 [new v]]]");
  }

  @Test
  void aGroupThatIsCreatedAgainHasNothingOfTheFormerOne() {
    add(700);
    call("xreadgroup group g ann streams s >");
    call("xgroup destroy s g");
    call("xgroup create s g 0");
    call("xreadgroup group g bob count 1 streams s >");
    assertThat(call("xinfo consumers s g")).isEqualTo("[[name bob pending 1 idle 0]]");
    purge();
    assertThat(call("xpending s g")).isEqualTo("[1 1-1 1-1 [[bob 1]]]");
    assertThat(rows(Keyspace.ELEMENT)).hasSize(700 + 4);
  }

  @Test
  void aStreamIsCopiedMovedAndDeletedWithItsGroups() {
    add(1500);
    call("xreadgroup group g ann count 1300 streams s >");
    call("xtrim s maxlen 300");
    String whole = call("xinfo stream s full count 0");
    call("copy s t");
    call("rename t u");
    call("del s");
    purge();
    assertThat(call("xinfo stream u full count 0")).isEqualTo(whole);

    call("move u 3");
    purge();
    assertThat(rows(Keyspace.ELEMENT)).isEmpty();
    assertThat(shown(FirstProtocol.of(redis.callIn(3, arguments("xinfo stream u full count 0")))))
        .isEqualTo(whole);
  }

  /** Two entries stay pending while thousands after them are acknowledged. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "xadd s maxlen 50 * f v",
        "xrange s - + count 1",
        "xrevrange s + -",
        "xread streams s 0",
        "xreadgroup group g ann streams s >",
        "xreadgroup group g ann streams s 0",
        "xack s g 1-1 1-1500",
        "xpending s g - + 10",
        "xpending s g (1-1500 + 10 ann",
        "xpending s g 1-700 + 10",
        "xautoclaim s g bob 0 0",
        "xinfo stream s full",
        "xgroup delconsumer s g ann"
      })
  void noCommandStepsOverTombstones(String call) {
    add(3000);
    call("xreadgroup group g ann count 2990 streams s >");
    call("xack s g " + ids(2, 1499) + " " + ids(1501, 2980));
    call("xtrim s maxlen 2100");
    call("xtrim s maxlen 100");
    purge();

    long before = redis.tablet().tombstonesPassed();
    assertThat(redis.call(call.split(" "))).isNotInstanceOf(RedisReply.Error.class);
    assertThat(redis.tablet().tombstonesPassed()).isEqualTo(before);
  }

  @Test
  void pendingEntriesStayInOrderWhereverTheyComeAndGo() {
    add(300);
    SplittableRandom random = new SplittableRandom(20261228);
    TreeMap<Integer, String> owners = new TreeMap<>();
    for (int step = 0; step < 1500; step++) {
      int id = random.nextInt(1, 301);
      String consumer = random.nextBoolean() ? "ann" : "bob";
      if (random.nextInt(3) == 0) {
        assertThat(call("xack s g 1-" + id)).isEqualTo(owners.remove(id) == null ? "0" : "1");
      } else {
        call("xclaim s g " + consumer + " 0 1-" + id + " force justid");
        owners.put(id, consumer);
      }
      int from = random.nextInt(302);
      String filter = random.nextBoolean() ? "" : consumer;
      assertThat(call("xpending s g 1-" + from + " + 3 " + filter))
          .isEqualTo(
              owners.tailMap(from).entrySet().stream()
                  .filter(one -> one.getValue().startsWith(filter))
                  .limit(3)
                  .map(one -> "[1-%d %s 0 1]".formatted(one.getKey(), one.getValue()))
                  .collect(Collectors.joining(" ", "[", "]")));
    }
  }

  @Test
  void theLargestEntryIsDeliveredAndLongRepliesEndEarly() {
    String largest = "v".repeat(StreamPart.ENTRY_BYTES_MAX - 17);
    assertThat(call("xadd s 1 f v" + largest)).startsWith("ERR an entry has at most");
    call("xadd s 1 f " + "v".repeat(260_000));
    call("xadd s 2 f " + largest);
    call("xadd s 3 f " + largest);
    call("xgroup create s g 0");

    String firstTwo = "[[1-0 [f <long>]] [2-0 [f <long>]]]";
    assertThat(call("xreadgroup group g ann streams s >")).isEqualTo("[[s " + firstTwo + "]]");
    assertThat(call("xreadgroup group g ann streams s >")).isEqualTo("[[s [[3-0 [f <long>]]]]]");
    assertThat(call("xautoclaim s g bob 0 0")).isEqualTo("[3-0 " + firstTwo + " []]");
    assertThat(call("xclaim s g cy 0 2 3")).startsWith("ERR the reply would");
    assertThat(call("xclaim s g cy 0 2 2 2 2 2 2 2")).startsWith("ERR the reply exceeds 40 MiB");
    assertThat(call("xpending s g")).isEqualTo("[3 1-0 3-0 [[ann 1] [bob 2]]]");
  }

  @Test
  void namesAndFieldsHaveLimits() {
    add(1);
    String name = "n".repeat(StreamPart.NAME_BYTES_MAX);
    assertThat(call("xgroup create s " + name + " 0")).isEqualTo("OK");
    for (String call :
        List.of(
            "xgroup create s %s 0",
            "xgroup createconsumer s g %s",
            "xreadgroup group g %s streams s >",
            "xclaim s g %s 0 1")) {
      assertThat(call(call.formatted(name + "n"))).contains("at most 1024 bytes, not 1025");
    }
    assertThat(call("xadd s 2" + " f v".repeat(StreamPart.FIELDS_MAX))).isEqualTo("2-0");
    assertThat(call("xadd s 3" + " f v".repeat(StreamPart.FIELDS_MAX + 1))).startsWith("ERR");
  }

  @Test
  void countsThatClientsSetDoNotOverflow() {
    add(2);
    call("xsetid s 1-2 entriesadded " + Long.MAX_VALUE);
    call("xgroup setid s g 0 entriesread " + Long.MAX_VALUE);
    assertThat(call("xadd s 2 f v")).isEqualTo("2-0");
    call("xreadgroup group g ann streams s >");
    call("xclaim s g ann 0 2 retrycount " + Long.MAX_VALUE);
    call("xclaim s g ann 0 2");
    assertThat(call("xpending s g 2 2 1")).isEqualTo("[[2-0 ann 0 " + Long.MAX_VALUE + "]]");
    assertThat(call("xinfo groups s")).endsWith("entries-read " + Long.MAX_VALUE + " lag 0]]");
  }

  @ParameterizedTest
  @CsvSource({
    "xreadgroup group g c streams s >, false",
    "xack s g 1, false",
    "xclaim s g c 0 1, false",
    "xautoclaim s g c 0 0, false",
    "xdel s 1, false",
    "xtrim s maxlen 0, false",
    "xgroup destroy s g, false",
    "xgroup delconsumer s g c, false",
    "xadd s * f v, true",
    "xgroup create s g 0 mkstream, true"
  })
  void consumersCanDrainAFullDisk(String call, boolean refused) {
    GenericCommand command = (GenericCommand) CommandTable.parse(arguments(call)).orElseThrow();
    assertThat(new RedisMachine().adds(InvocationCodec.encode(command.invocation())))
        .isEqualTo(refused);
  }

  @ParameterizedTest
  @CsvSource({
    "xadd s maxlen 3 * f v, xadd xtrim",
    "xadd s maxlen 4 * f v, xadd",
    "xtrim s maxlen 0, xtrim",
    "xtrim s maxlen 3, ''",
    "xdel s 1-1 1-2 1-3, xdel",
    "xsetid s 9, xsetid",
    "xgroup create t g 0 mkstream, xgroup-create",
    "xgroup setid s g 0, xgroup-setid",
    "xgroup destroy s g, xgroup-destroy",
    "xgroup createconsumer s g bob, xgroup-createconsumer",
    "xgroup delconsumer s g ann, xgroup-delconsumer",
    "xreadgroup group g bob streams s >, xgroup-createconsumer",
    "xreadgroup group g ann streams s >, ''",
    "xautoclaim s g bob 0 0, xgroup-createconsumer",
    "xack s g 1-1, ''"
  })
  void changesAreReportedByTheNamesOfRedis(String call, String events) {
    add(3);
    call("xreadgroup group g ann count 1 streams s >");
    GenericCommand command = (GenericCommand) CommandTable.parse(arguments(call)).orElseThrow();
    PendingChanges changes = new PendingChanges();
    new RedisMachine()
        .apply(
            new ApplyContext(redis.tablet().newBatch(), 100, redis.clockMillis(), 6, changes),
            InvocationCodec.encode(command.invocation()));

    assertThat(
            changes.events().stream()
                .map(event -> ((KeyEvent) event).name().text())
                .collect(Collectors.joining(" ")))
        .isEqualTo(events);
  }

  private static List<Bytes> items(InMemoryRedis source, int pageBytes) {
    List<Bytes> items = new ArrayList<>();
    for (Optional<Bytes> place = Optional.of(Bytes.EMPTY); place.isPresent(); ) {
      ArchivePage page = new RecordArchive().page(source.tablet(), place.get(), pageBytes);
      items.addAll(page.items());
      place = page.next();
    }
    return items;
  }

  private static Landing put(InMemoryRedis target, RestoreRule rule, Bytes item) {
    StorageBatch batch = target.tablet().newBatch();
    Landing landing =
        new RecordArchive().put(new ApplyContext(batch, 1, target.clockMillis(), 6), rule, item);
    target.tablet().commit(batch);
    return landing;
  }

  @Test
  void whatIsRestoredIsEqualWhateverThePagesAndHoweverOften() {
    add(1200);
    call("xreadgroup group g ann count 20 streams s >");
    call("xclaim s g bob 0 1-7 idle 500");
    call("xgroup create s h 1-1190");
    call("xreadgroup group h cy count 2 streams s >");
    call("xtrim s maxlen 30");
    call("xdel s 1-1180");
    call("xgroup create empty g $ mkstream");
    List<Bytes> all = items(redis, 1 << 20);
    assertThat(all).hasSize(1 + 29 + (1 + 2 + 20) + (1 + 1 + 2) + 2).isEqualTo(items(redis, 1));

    InMemoryRedis target = new InMemoryRedis();
    for (Landing expected : List.of(Landing.WRITTEN, Landing.KEPT)) {
      all.forEach(item -> assertThat(put(target, RestoreRule.RESTORE, item)).isEqualTo(expected));
    }
    assertThat(items(target, 100)).isEqualTo(all);
    List<Bytes> whole = arguments("xinfo stream s full count 0");
    assertThat(target.call(whole)).isEqualTo(redis.call(whole));
  }

  @Test
  void anImportInAnyOrderMakesAValidStream() {
    add(5);
    call("xreadgroup group g ann count 3 streams s >");
    List<Bytes> all = items(redis, 1 << 20);
    Collections.reverse(all);
    InMemoryRedis target = new InMemoryRedis();

    assertThat(put(target, RestoreRule.IMPORT, all.get(0)))
        .as("no group")
        .isEqualTo(Landing.REFUSED);
    assertThat(target.call("exists", "s")).isEqualTo(new RedisReply.Number(0));
    all.forEach(item -> put(target, RestoreRule.IMPORT, item));
    all.forEach(item -> put(target, RestoreRule.OVERWRITE, item));
    List<Bytes> whole = arguments("xinfo stream s full");
    assertThat(target.call(whole)).isEqualTo(redis.call(whole));
  }

  @Test
  void theRowsAndItemsAreFixed() throws IOException {
    redis = new InMemoryRedis(FeatureLevel.RELEASE_1_2);
    call("xadd s 1-1 f v");
    call("xadd s 1-2 a 1 b 2");
    call("xadd s 1-3 f v");
    call("xdel s 1-3");
    call("xgroup create s g 0");
    call("xreadgroup group g ann streams s >");

    List<String> rows = rows(Keyspace.OBJECT);
    rows.addAll(rows(Keyspace.ELEMENT));
    items(redis, 1 << 20).forEach(item -> rows.add(item.toHex()));
    assertThat(rows)
        .isEqualTo(
            Files.readAllLines(
                Checkout.path("raft-store/redis/src/test/resources/golden/streams-1.hex")));
  }

  private static List<Bytes> arguments(String call) {
    return Stream.of(call.split(" ")).map(Bytes::utf8).toList();
  }
}
