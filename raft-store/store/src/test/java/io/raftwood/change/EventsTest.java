package io.raftwood.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.fixtures.TotalDecoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Events in their ring. */
class EventsTest {
  private static final Bytes KEY = Bytes.utf8("k");
  private static final int MIB = 1 << 20;

  private final PendingChanges pending = new PendingChanges();
  private long revision;

  @Test
  void namesKeepTheirNumbers() {
    String numbered =
        """
        del expire persist rename_from rename_to move_from move_to copy_to restore expired
        flushed set setrange incrby incrbyfloat append setbit pfadd hset hincrby hincrbyfloat
        hdel sadd srem spop sinterstore sunionstore sdiffstore zadd zincr zrem zremrangebyscore
        zremrangebyrank zremrangebylex zpopmin zpopmax zinterstore zunionstore zdiffstore
        zrangestore georadiusstore geosearchstore lpush rpush lpop rpop linsert lset lrem ltrim
        sortstore xadd xtrim xdel xsetid xgroup-create xgroup-createconsumer xgroup-delconsumer
        xgroup-destroy xgroup-setid hexpire hpersist hexpired evicted json.set json.mset json.merge
        json.del json.clear json.numincrby json.nummultby json.toggle json.strappend json.arrappend
        json.arrinsert json.arrpop json.arrtrim bf.reserve bf.add
        """;
    assertThat(Stream.of(EventName.values()).map(EventName::text))
        .containsExactly(numbered.split("\\s+"));
  }

  @Test
  void theyAreEncodedAsTheFormatsSay() {
    pending.begin(7, 9);
    pending.inDatabase(3).event(EventName.EXPIRE, 4, KEY);
    pending.message(Message.Scope.SHARDED, 6, Bytes.EMPTY, Bytes.utf8("hi"));
    ChangeRing ring = new SharedBudget(() -> MIB).newRing();
    ring.addEvents(pending, 7);
    ByteWriter out = new ByteWriter();
    for (ChangeScan scan = ring.walk(ChangePosition.FIRST).orElseThrow(); scan.next(); ) {
      scan.current().copyTo(out, false);
    }
    String expected =
        """
        00000038 0000000000000007 00000000 0000000000000009 00 06 0000000000000104
        0000000000000000 00000000 00000001 00000001 03 6b
        00000038 0000000000000007 00000001 0000000000000009 00 07 0000000000000001
        0000000000000006 00000002 00000000 00000000 6869
        """;
    assertThat(HexFormat.of().formatHex(out.toBytes().unsafeArray()))
        .isEqualTo(expected.replaceAll("\\s", ""));
    assertThat(pending.events())
        .containsExactly(
            new KeyEvent(3, KEY, 4, EventName.EXPIRE, 0, new ChangePosition(7, 1)),
            new Message(
                Message.Scope.SHARDED, 6, Bytes.EMPTY, Bytes.utf8("hi"), new ChangePosition(7, 2)));
    new TotalDecoder(EventsTest::decode, MalformedBytesException.class)
        .survivesDamage(out.toBytes(), new SplittableRandom(1), 5000);
  }

  private static List<Event> decode(Bytes encoded) {
    return new EncodedChanges(encoded)
        .decode().stream().filter(change -> change.kind().isEvent()).map(Event::of).toList();
  }

  @Test
  void theyLeaveThePositionsOfRecordsAloneAndShareTheirSavepoints() {
    ChangeTarget target = new ChangeTarget(ChangeKind.KEY, Bytes.EMPTY, KEY);
    pending.begin(1, 0);
    pending.event(EventName.SET, KeyEvent.STRING, KEY);
    pending.put(target, 1, 0, KEY);
    Runnable undo = pending.inDatabase(1).savepoint();
    pending.message(Message.Scope.PLAIN, 6, KEY, KEY);
    pending.put(target, 2, 0, KEY);
    undo.run();
    ChangeRing records = new ChangeRing(() -> MIB);
    records.add(pending, 1);
    assertThat(changes(records, ChangePosition.FIRST))
        .extracting(Change::next)
        .containsExactly(new ChangePosition(1, 1));
    assertThat(pending.events()).singleElement().isInstanceOf(KeyEvent.class);
  }

  @Test
  void theLongestMessageStaysWholeAmongBusyGroups() {
    SharedBudget budget = new SharedBudget(() -> 16 * MIB);
    List<ChangeRing> rings = Stream.generate(budget::newRing).limit(8).toList();
    for (int i = 0; i < 400; i++) {
      publish(rings.get(i % 8), 50_000);
    }
    ChangePosition before = rings.get(0).end();
    publish(rings.get(0), Message.PAYLOAD_BYTES_MAX);
    for (int i = 0; i < 100; i++) {
      publish(rings.get(i % 8), 50_000);
    }
    Message first = (Message) Event.of(changes(rings.get(0), before).get(0));
    assertThat(first.payload().length()).isEqualTo(Message.PAYLOAD_BYTES_MAX);
    assertThat(budget.bytes()).isLessThanOrEqualTo(16 * MIB);
  }

  @Test
  void theRoomIsKeptAndAReaderGetsEverythingOrKnowsThatItDoesNot() {
    SplittableRandom random = new SplittableRandom(20261228);
    SharedBudget budget = new SharedBudget(() -> MIB);
    List<ChangeRing> rings = Stream.generate(budget::newRing).limit(4).toList();
    List<List<Long>> published = Stream.<List<Long>>generate(ArrayList::new).limit(4).toList();
    for (int i = 0; i < 3000; i++) {
      // Some groups are quiet.
      int group = random.nextInt(1 + random.nextInt(1 + random.nextInt(4)));
      ChangeRing ring = rings.get(group);
      List<Long> all = published.get(group);
      publish(ring, random.nextInt(1 << random.nextInt(19)));
      all.add(revision);
      assertThat(budget.bytes()).isLessThanOrEqualTo(MIB);
      assertThat(changes(ring, new ChangePosition(revision, 0))).hasSize(1);
      List<Long> wanted = all.subList(Math.max(0, all.size() - 1 - random.nextInt(30)), all.size());
      ChangePosition from = new ChangePosition(wanted.get(0), 0);
      if (ring.walk(from).isPresent()) {
        assertThat(changes(ring, from))
            .extracting(change -> change.next().revision())
            .isEqualTo(wanted);
      }
    }
  }

  @Test
  void whatAReaderHoldsMayOverdrawTheRoomUntilItIsRead() {
    SharedBudget budget = new SharedBudget(() -> 16 * MIB);
    ChangeRing ring = budget.newRing();
    ring.hold(this, ChangePosition.FIRST, Duration.ofHours(1));
    for (int i = 0; i < 5; i++) {
      publish(ring, Message.PAYLOAD_BYTES_MAX);
    }
    assertThat(ring.walk(ChangePosition.FIRST)).isPresent();

    publish(ring, Message.PAYLOAD_BYTES_MAX);
    assertThat(ring.walk(ChangePosition.FIRST)).isEmpty();
    assertThat(budget.bytes()).isBetween(32L * MIB, 16 * MIB + SharedBudget.OVERDRAFT_BYTES);

    ring.hold(this, ring.end(), Duration.ofHours(1));
    ring.hold("gone", ChangePosition.FIRST, Duration.ZERO);
    budget.trim();
    assertThat(budget.bytes()).isLessThanOrEqualTo(16 * MIB);
  }

  @Test
  void aCommitWithTooManyEventsKeepsItsMessagesAndSaysWhatIsMissing() {
    ChangeRing ring = new SharedBudget(() -> 16 * MIB).newRing();
    ring.hold(this, ChangePosition.FIRST, Duration.ofHours(1));
    Bytes longKey = Bytes.wrap(new byte[64 << 10]);
    pending.begin(1, 0);
    pending.event(EventName.EXPIRED, KeyEvent.STRING, KEY);
    Runnable undo = pending.savepoint();
    IntStream.range(0, 600).forEach(i -> pending.event(EventName.DEL, KeyEvent.STRING, longKey));
    undo.run();
    IntStream.range(0, 600).forEach(i -> pending.event(EventName.SET, KeyEvent.STRING, longKey));
    pending.message(Message.Scope.PLAIN, 6, KEY, Bytes.wrap(new byte[Message.PAYLOAD_BYTES_MAX]));
    ring.addEvents(pending, 1);

    assertThat(ring.walk(ChangePosition.FIRST)).isEmpty();
    ChangeRing.Remainder left = ring.remainder(ChangePosition.FIRST).orElseThrow();
    assertThat(left.missing()).containsExactly(EventName.SET);
    List<ChangePosition> places = new ArrayList<>();
    while (left.walk().next()) {
      places.add(left.walk().place());
    }
    assertThat(places).startsWith(new ChangePosition(1, 0)).endsWith(new ChangePosition(1, 1201));
    assertThat(ring.remainder(ring.end()).orElseThrow().missing()).isEmpty();
  }

  private void publish(ChangeRing ring, int bytes) {
    pending.begin(++revision, 0);
    pending.message(Message.Scope.PLAIN, 6, KEY, Bytes.wrap(new byte[bytes]));
    ring.addEvents(pending, revision);
    pending.clear();
  }

  private static List<Change> changes(ChangeRing ring, ChangePosition from) {
    List<Change> changes = new ArrayList<>();
    for (ChangeScan scan = ring.walk(from).orElseThrow(); scan.next(); ) {
      changes.add(scan.change());
    }
    return changes;
  }
}
