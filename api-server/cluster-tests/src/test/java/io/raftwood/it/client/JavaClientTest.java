package io.raftwood.it.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alibaba.fastjson2.JSON;
import io.raftwood.client.Change;
import io.raftwood.client.Condition;
import io.raftwood.client.ConflictException;
import io.raftwood.client.Database;
import io.raftwood.client.Entries;
import io.raftwood.client.Entry;
import io.raftwood.client.Hash;
import io.raftwood.client.Lock;
import io.raftwood.client.MemberSet;
import io.raftwood.client.Op;
import io.raftwood.client.Raftwood;
import io.raftwood.client.Range;
import io.raftwood.client.Records;
import io.raftwood.client.RefusedException;
import io.raftwood.client.ScoreSet;
import io.raftwood.client.Transaction;
import io.raftwood.client.Tree;
import io.raftwood.client.Watch;
import io.raftwood.client.WriteOptions;
import io.raftwood.it.Await;
import io.raftwood.it.CliProcess;
import io.raftwood.it.Cluster;
import io.raftwood.it.OnSharedCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java client against three nodes with three data groups. */
@Tag("cluster")
@OnSharedCluster
class JavaClientTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private static List<String> endpoints;
  private static Raftwood client;
  private static Database db;

  @BeforeAll
  static void connect(Cluster cluster) {
    endpoints = List.of(CliProcess.endpoints(cluster).split(","));
    client = Raftwood.builder(endpoints).build();
    db = client.database(11);
  }

  @AfterAll
  static void close() {
    client.close();
  }

  @Test
  void thePagesExamplePrintsWhatIsSaid(@TempDir Path directory) throws Exception {
    Files.writeString(directory.resolve("Shop.java"), JavaPage.block("java"));
    String libraries = location(Raftwood.class) + ":" + location(JSON.class);
    List<String> command =
        new ArrayList<>(
            List.of(JavaPage.JAVA, "-XX:TieredStopAtLevel=1", "-cp", libraries, "Shop.java"));
    command.addAll(endpoints);

    assertThat(JavaPage.run(directory, Map.of(), command)).isEqualTo(JavaPage.block("text"));
  }

  private static Path location(Class<?> type) throws Exception {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  @Test
  void keysTakeAnyBytesAndConditions() {
    byte[] key = new byte[256];
    IntStream.range(0, 256).forEach(at -> key[at] = (byte) at);
    db.put(key, key, WriteOptions.ifAbsent().expiresIn(HOUR));
    Entry first = db.get(key).orElseThrow();
    assertThat(first.value()).isEqualTo(key);
    assertThat(first.expiresIn()).isPresent();
    assertThat(db.range(Range.prefix(key)))
        .extracting(Entry::revision)
        .containsExactly(first.revision());
    assertThat(db.txn().then(Op.get(key)).commit().results().getFirst().value()).isEqualTo(key);
    assertThatThrownBy(() -> db.put(key, key, WriteOptions.ifAbsent()))
        .isInstanceOf(ConflictException.class);

    db.put(key, new byte[0], WriteOptions.ifRevision(first.revision()));
    assertThat(db.get(key).orElseThrow().value()).isEmpty();
    assertThatThrownBy(() -> db.delete(key, first.revision()))
        .isInstanceOf(ConflictException.class);
    db.delete(key, db.get(key).orElseThrow().revision());
    assertThat(db.get(key)).isEmpty();
  }

  @Test
  void everyKindOfRecordExpiresIsListedAndIsDeleted() {
    Hash hash = db.hash("java:hash");
    MemberSet set = db.set("java:set");
    ScoreSet scores = db.sortedSet("java:scores");
    for (String key : List.of("r a", "r%b", "r+c", "ré")) {
      db.put(key, "1");
      hash.increment(key, 1);
      set.add(key, WriteOptions.ifAbsent());
      scores.add(key, 1, WriteOptions.ifAbsent());
    }
    for (Records records : List.of(db, hash, set, scores)) {
      assertThat(records.persist("r a")).isFalse();
      assertThat(records.expire("r a", HOUR)).isTrue();
      assertThat(records.get("r a").orElseThrow().expiresIn()).isPresent();
      assertThat(records.persist("r a")).isTrue();
      assertThat(records.expire("r?", HOUR)).isFalse();
      assertThat(keys(records.range(Range.prefix("r").descending())))
          .containsExactly("ré", "r+c", "r%b", "r a");
      assertThat(records.range(Range.prefix("ré")))
          .containsExactly(records.get("ré").orElseThrow());
      assertThat(records.deleteRange(Range.prefix("r").from("r%b").to("ré"))).isEqualTo(2);
      assertThat(records.delete("ré")).isTrue();
      assertThat(records.delete("ré")).isFalse();
      assertThat(records.contains("r a")).isTrue();
      assertThat(records.count(Range.prefix("r"))).isEqualTo(1);
    }
    assertThat(hash.deleteRange(Range.all())).isEqualTo(1);
    assertThat(db.contains("r a")).isTrue();
  }

  @Test
  void iteratorsCrossPages() {
    List<String> names = IntStream.range(0, 1200).mapToObj("m%04d"::formatted).toList();
    ScoreSet scores = db.sortedSet("{java}pages");
    Tree tree = db.tree("{java}pages").create();
    for (int from = 0; from < names.size(); from += 200) {
      Transaction some = db.txn();
      for (int at = from; at < from + 200; at++) {
        some =
            some.then(
                Op.sortedSetAdd("{java}pages", names.get(at), at),
                Op.treePut("{java}pages", names.get(at), ""));
      }
      some.commit();
    }

    assertThat(keys(scores.range(Range.all()))).isEqualTo(names);
    assertThat(keys(scores.ascending(5, 1100))).isEqualTo(names.subList(5, 1105));
    assertThat(keys(scores.descendingByScore(0, 1150)))
        .isEqualTo(names.subList(0, 1151).reversed());
    assertThat(keys(tree.range(Range.all().descending()))).isEqualTo(names.reversed());
    assertThat(scores.rank("m0007")).hasValue(7);
    assertThat(scores.descendingRank("m1199")).hasValue(0);
    assertThat(db.sortedSet("java:none").ascendingByScore(0, 9)).isEmpty();

    Iterator<Entry> shifting = scores.ascending(0, 1200).iterator();
    shifting.next();
    scores.increment("m0000", 5000);
    assertThatThrownBy(() -> shifting.forEachRemaining(_ -> {}))
        .isInstanceOf(ConflictException.class);
    assertThat(tree.deleteRange(Range.all())).isEqualTo(1200);
  }

  @Test
  void aTreesRangeIncludesItsLowerBoundAndExcludesItsUpperOne() {
    String greatest = Character.toString(Character.MAX_CODE_POINT).repeat(1023);
    List<String> sorted =
        List.of("a", "a\0", "a" + greatest + "\uffff", "b", "\ud7ff", "\ue000", greatest);
    Tree tree = db.tree("java:bounds").create();
    sorted.forEach(key -> assertThat(tree.put(key, "v")).isFalse());
    for (int from = 0; from < sorted.size(); from++) {
      for (int to = from + 1; to < sorted.size(); to++) {
        Range range = Range.all().from(sorted.get(from)).to(sorted.get(to));
        assertThat(keys(tree.range(range))).isEqualTo(sorted.subList(from, to));
        assertThat(keys(tree.range(range.descending())))
            .isEqualTo(sorted.subList(from, to).reversed());
        assertThat(tree.count(range)).isEqualTo(to - from);
      }
    }
    assertThat(tree.deleteRange(Range.prefix("a").from("a\0").to("b"))).isEqualTo(2);

    assertThat(tree.putIfAbsent("a", "w")).isFalse();
    assertThat(tree.replace("a", "w", "x")).isFalse();
    assertThat(tree.replace("a", "v", "x")).isTrue();
    assertThat(tree.get("a")).map(Entry::text).contains("x");
    assertThat(tree.delete("b")).isTrue();
    assertThat(tree.drop()).isTrue();
    assertThatThrownBy(() -> tree.get("a")).hasMessageContaining("no-such-tree");
  }

  @Test
  void whatIsTooLongIsRefusedRatherThanUnknown() {
    assertThatThrownBy(() -> db.put("k".repeat(100_000), "v")).isInstanceOf(RefusedException.class);
    assertThatThrownBy(() -> db.put("java:large", new byte[(32 << 20) + 1]))
        .isInstanceOf(RefusedException.class);
  }

  @Test
  void aTreeIsWatchedUntilItIsDropped() {
    Tree tree = db.tree("java:watched").create();
    try (Watch watch = tree.watch(Range.prefix("é"), Watch.fromNow())) {
      tree.put("other", "1");
      tree.put("é +", "ü");
      tree.drop();
      Change put = watch.poll(LIMIT).orElseThrow();
      assertThat(put.keyText()).isEqualTo("é +");
      assertThat(put.text()).contains("ü");
      assertThat(watch.poll(LIMIT)).map(Change::type).contains(Change.Type.DROPPED);
    }
  }

  @Test
  void aTransactionTakesOneBranchOrNothing() {
    Tree tree = db.tree("{txn}t").create();
    db.txn()
        .then(
            Op.hashPut("{txn}h", "f", "3"),
            Op.setAdd("{txn}s", "m"),
            Op.sortedSetAdd("{txn}z", "m", 4),
            Op.treePut("{txn}t", "k", ""))
        .commit();
    Transaction transaction =
        db.txn()
            .when(
                Condition.field("{txn}h", "f").hasValue("3"),
                Condition.member("{txn}s", "m"),
                Condition.scoredMember("{txn}z", "m").atMost(4))
            .when(
                Condition.treeKey("{txn}t", "k")
                    .hasValue("")
                    .hasRevision(tree.get("k").orElseThrow().revision()))
            .then(
                Op.hashIncrement("{txn}h", "f", 2).expiresIn(HOUR),
                Op.deleteRange("{txn}s", Range.all()),
                Op.treeDeleteRange("{txn}t", Range.all()))
            .otherwise(
                Op.hashGet("{txn}h", "f"),
                Op.treeGet("{txn}t", "k"),
                Op.treeDelete("{txn}t", "k"),
                Op.sortedSetDelete("{txn}z", "m"));

    assertThat(transaction.commit().results())
        .extracting(Transaction.Result::number)
        .containsExactly(5L, 1L, 1L);
    Transaction.Outcome second = transaction.commit();
    assertThat(second.succeeded()).isFalse();
    assertThat(second.results())
        .extracting(Transaction.Result::found)
        .containsExactly(true, false, false, true);

    assertThatExceptionOfType(RefusedException.class)
        .isThrownBy(db.txn().then(Op.put("{txn}k", "v"), Op.setAdd("{txn}h", "m"))::commit)
        .matches(e -> e.error().equals("call-refused"));
    assertThat(db.contains("{txn}k")).isFalse();
  }

  @Test
  void manyThreadsTakeTurnsUnderALockWhileAWatchSeesEachWrite() throws Exception {
    List<Long> tokens = new CopyOnWriteArrayList<>();
    Callable<Boolean> turn =
        () -> {
          db.hash("java:turns").increment("all", 1);
          try (Lock lock = db.lock("{turns}lock", HOUR)) {
            tokens.add(lock.fencingToken());
            long next = db.get("{turns}count").orElseThrow().number() + 1;
            return db.txn()
                .when(lock.held())
                .then(Op.put("{turns}count", "" + next))
                .commit()
                .succeeded();
          }
        };
    db.put("{turns}count", "0");
    try (Watch watch = db.watch("{turns}count", Watch.fromStart());
        ExecutorService threads = Executors.newFixedThreadPool(8)) {
      assertThat(watch.poll(LIMIT).flatMap(Change::text)).contains("0");
      assertThat(watch.poll(LIMIT)).map(Change::type).contains(Change.Type.SYNCED);
      String synced = watch.cursor();

      assertThat(threads.invokeAll(Collections.nCopies(32, turn)))
          .extracting(Future::resultNow)
          .containsOnly(true);

      try (Watch again = db.watch("{turns}count", Watch.after(synced))) {
        for (int count = 1; count <= 32; count++) {
          assertThat(watch.poll(LIMIT).flatMap(Change::text)).contains("" + count);
          assertThat(again.poll(LIMIT).flatMap(Change::text)).contains("" + count);
        }
      }
    }
    assertThat(tokens).hasSize(32).isSorted().doesNotHaveDuplicates();
    assertThat(db.hash("java:turns").get("all")).map(Entry::number).contains(32L);
  }

  @Test
  void aLockRenewsItselfAndALateCloseFreesNoOther() throws Exception {
    Lock first = db.lock("java:lock", Duration.ofSeconds(6));
    CountDownLatch lost = new CountDownLatch(1);
    first.onLost(lost::countDown);
    Await.until(
        "a renewal",
        LIMIT,
        () -> db.get("java:lock").orElseThrow().revision() > first.fencingToken());
    assertThat(first.isHeld()).isTrue();
    assertThat(db.tryLock("java:lock", HOUR, Duration.ZERO)).isEmpty();

    db.delete("java:lock");
    try (Raftwood other = Raftwood.builder(endpoints).build()) {
      Lock second = other.database(11).lock("java:lock", HOUR);
      assertThat(db.txn().when(first.held()).commit().succeeded()).isFalse();
      assertThat(lost.await(1, TimeUnit.MINUTES)).isTrue();
      first.close();
      assertThat(db.txn().when(second.held()).commit().succeeded()).isTrue();

      db.delete("java:lock");
      try (Lock third = db.lock("java:lock", HOUR)) {
        second.close();
        assertThat(db.txn().when(third.held()).commit().succeeded()).isTrue();
      }
      other.database(11).lock("java:lock", HOUR);
    }
    assertThat(db.contains("java:lock")).as("closing a client releases its locks").isFalse();
  }

  private static List<String> keys(Entries entries) {
    return entries.stream().map(Entry::keyText).toList();
  }
}
