package io.raftwood.redis.blocking;

import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.Awaited;
import io.raftwood.redis.ReceiptOwner;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.slot.DatabaseKey;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class WaitQueuesTest {
  private static final Bytes STREAM = Bytes.utf8("s");

  private static final ReceiptOwner LEADER = new ReceiptOwner("leader", 1);

  private final WaitQueues queues = new WaitQueues(LEADER);
  private int reads;
  private long nanos;

  private WaitQueues.Wait add(long id, long arrival, String... keys) {
    List<Awaited> awaited =
        Stream.of(keys)
            .map(key -> new Awaited(0, Bytes.utf8(key), Awaited.Kind.ELEMENT, Bytes.EMPTY))
            .toList();
    WaitQueues.Wait wait =
        new WaitQueues.Wait(new ReceiptOwner("n1", 1), id, awaited, arrival, false);
    queues.add(wait);
    return wait;
  }

  private List<Long> wake(long elements) {
    return queues.wake(awaited -> elements, nanos).stream().map(wait -> wait.id).toList();
  }

  @Test
  void aFewElementsAreServedOneAfterAnotherByAge() {
    add(1, 20, "q");
    WaitQueues.Wait oldest = add(2, 10, "q");

    assertThat(wake(2)).containsExactly(2L);
    queues.touchAll();
    assertThat(wake(2)).isEmpty();
    queues.remove(oldest);
    assertThat(wake(1)).containsExactly(1L);
  }

  private WaitQueues.Wait addAt(String node, long id, boolean ordered) {
    Awaited awaited = new Awaited(0, Bytes.utf8("q"), Awaited.Kind.ELEMENT, Bytes.EMPTY);
    WaitQueues.Wait wait =
        new WaitQueues.Wait(new ReceiptOwner(node, 1), id, List.of(awaited), id, ordered);
    queues.add(wait);
    return wait;
  }

  @Test
  void onlyOrderedWaitsOfOneNodeAreWokenTogether() {
    List<List<WaitQueues.Wait>> rounds =
        List.of(
            List.of(addAt("n1", 1, true), addAt("n1", 2, true), addAt("n1", 3, true)),
            List.of(addAt("n2", 4, true)),
            List.of(addAt("n2", 5, false)),
            List.of(addAt("n2", 6, true), addAt("n2", 7, true)));
    for (List<WaitQueues.Wait> round : rounds) {
      assertThat(queues.wake(awaited -> 7, nanos)).isEqualTo(round);
      for (WaitQueues.Wait wait : round) {
        queues.touchAll();
        assertThat(wake(7)).isEmpty();
        queues.remove(wait);
      }
    }
  }

  private List<Long> push(int elements, boolean certain) {
    Push push =
        new Push(new DatabaseKey(0, Bytes.utf8("q")), Awaited.Kind.ELEMENT, elements, certain);
    return queues.wakeEarly(push, nanos).stream().map(wait -> wait.id).toList();
  }

  @Test
  void pushesInFlightWakeTheLeadersOwnWaitsOneAfterAnother() {
    IntStream.rangeClosed(1, 5).forEach(id -> addAt("leader", id, true));
    addAt("n2", 6, true);
    addAt("leader", 7, true);

    assertThat(push(1, true)).containsExactly(1L);
    assertThat(push(2, true)).containsExactly(2L, 3L);
    assertThat(wake(3)).as("the elements that they were woken for").isEmpty();
    queues.touchAll();
    assertThat(wake(4)).as("one more, of a script").containsExactly(4L);
    assertThat(push(3, true)).as("another node's take could overtake").containsExactly(5L);
  }

  @Test
  void nobodyIsWokenBehindATakeThatMayFindNothingOrComesLate() {
    WaitQueues.Wait first = addAt("leader", 1, true);
    WaitQueues.Wait second = addAt("leader", 2, false);
    addAt("n2", 3, true);
    addAt("n2", 4, true);

    assertThat(push(1, false)).containsExactly(1L);
    assertThat(push(1, true)).isEmpty();
    queues.resume(first);
    assertThat(push(2, true)).containsExactly(1L);
    queues.remove(first);
    assertThat(push(2, true)).containsExactly(2L);
    assertThat(push(1, true)).isEmpty();
    queues.remove(second);
    assertThat(push(1, true)).containsExactly(3L);
    assertThat(push(1, true)).isEmpty();
  }

  @Test
  void aWaitBehindASleepingOneCostsNoRead() {
    add(1, 10, "q");
    wake(0);
    add(2, 20, "q");
    assertThat(queues.wake(awaited -> ++reads, nanos)).isEmpty();
    assertThat(reads).isZero();
  }

  /** Maps that cannot order such keys compare each with each, which takes many minutes. */
  @Test
  @Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void keysWithOneHashCodeHoldUpNobody() {
    List<String> keys =
        IntStream.range(1 << 16, 1 << 17)
            .mapToObj(n -> Integer.toBinaryString(n).replace("0", "Aa").replace("1", "BB"))
            .toList();
    List<Bytes> call =
        Stream.of(List.of("xread", "block", "0", "streams"), keys, nCopies(keys.size(), "0"))
            .flatMap(List::stream)
            .map(Bytes::utf8)
            .toList();
    List<Awaited> awaited =
        CommandTable.parse(call).flatMap(BlockingCall::of).orElseThrow().awaited();

    queues.add(new WaitQueues.Wait(new ReceiptOwner("n1", 1), 1, awaited, 0, false));

    assertThat(awaited).hasSameSizeAs(keys);
    assertThat(wake(1)).containsExactly(1L);
  }

  @Test
  void aBacklogWakesAsManyAsThereAreElements() {
    IntStream.range(0, 100).forEach(id -> add(id, id, "q"));

    assertThat(wake(WaitQueues.BACKLOG)).hasSize(WaitQueues.BACKLOG).startsWith(0L, 1L);
    queues.touchAll();
    assertThat(wake(WaitQueues.BACKLOG + 1)).containsExactly((long) WaitQueues.BACKLOG);
  }

  @Test
  void aWaitThatFoundNothingKeepsItsPlace() {
    WaitQueues.Wait first = add(1, 10, "q");
    add(2, 20, "q");
    wake(1);

    queues.resume(first);

    assertThat(wake(1)).containsExactly(1L);
  }

  @Test
  void aTurnThatIsNotUsedPassesOn() {
    add(1, 10, "q");
    add(2, 20, "q");
    wake(1);

    nanos += WaitQueues.TURN_NANOS - 1;
    assertThat(wake(1)).isEmpty();
    nanos++;
    assertThat(wake(1)).containsExactly(2L);
  }

  @Test
  void aWaitOnSeveralKeysIsWokenOnce() {
    WaitQueues.Wait both = add(1, 10, "p", "q");
    add(2, 20, "q");

    assertThat(wake(1)).containsExactly(1L);
    queues.remove(both);
    assertThat(wake(1)).containsExactly(2L);
  }

  @Test
  void aNewEntryCostsOneReadHoweverManyLaterIdsAreAwaited() {
    addOnStream(0, Awaited.Kind.ENTRY, IntStream.range(100, 15_000));
    IntStream.range(1, 1000)
        .forEach(id -> addOnStream(id, Awaited.Kind.ENTRY, IntStream.of(200 + id)));
    assertThat(wakeAfterEntry(99)).isEmpty();
    assertThat(reads).isOne();
    assertThat(wakeAfterEntry(100)).isEmpty();
    assertThat(reads).isOne();

    assertThat(wakeAfterEntry(203)).containsExactly(0L, 1L, 2L);
    assertThat(reads).isEqualTo(4);
  }

  @Test
  void allWhoAwaitTheSameEntryAreWokenByOneRead() {
    IntStream.range(0, 100).forEach(id -> addOnStream(id, Awaited.Kind.ENTRY, IntStream.of(7)));

    assertThat(wakeAfterEntry(8)).hasSize(100);
    assertThat(reads).isOne();
  }

  @Test
  void aReaderThatLeavesIsNotWokenAndOneThatResumesIs() {
    WaitQueues.Wait leaves = addOnStream(1, Awaited.Kind.ENTRY, IntStream.of(5, 3, 3));
    WaitQueues.Wait stays = addOnStream(2, Awaited.Kind.ENTRY, IntStream.of(9, 4));
    queues.remove(leaves);
    assertThat(wakeAfterEntry(6)).containsExactly(2L);
    queues.resume(stays);
    assertThat(wake(1)).containsExactly(2L);
    queues.remove(stays);
    assertThat(queues.touch(0, STREAM)).isFalse();
  }

  @Test
  void aConsumerThatComesOrGoesCostsNoReadForOtherGroups() {
    IntStream.range(0, 100)
        .forEach(id -> addOnStream(id, Awaited.Kind.GROUP_ENTRY, IntStream.of(id)));
    wake(0);

    queues.remove(addOnStream(100, Awaited.Kind.GROUP_ENTRY, IntStream.of(7)));

    assertThat(queues.wake(awaited -> ++reads, nanos))
        .extracting(wait -> wait.id)
        .containsExactly(7L);
    assertThat(reads).isOne();
  }

  private WaitQueues.Wait addOnStream(long id, Awaited.Kind kind, IntStream details) {
    List<Awaited> awaited =
        details.mapToObj(detail -> new Awaited(0, STREAM, kind, Bytes.utf8("" + detail))).toList();
    WaitQueues.Wait wait = new WaitQueues.Wait(new ReceiptOwner("n1", 1), id, awaited, id, false);
    queues.add(wait);
    return wait;
  }

  private List<Long> wakeAfterEntry(int lastId) {
    reads = 0;
    queues.touch(0, STREAM);
    ToLongFunction<Awaited> available =
        awaited -> {
          reads++;
          return Integer.parseInt(awaited.detail().toUtf8()) < lastId ? Long.MAX_VALUE : 0;
        };
    return queues.wake(available, nanos).stream().map(wait -> wait.id).toList();
  }

  @Test
  void onlyKeysThatHaveChangedAreLookedAt() {
    WaitQueues.Wait wait = add(1, 10, "q");
    wake(0);

    assertThat(queues.touch(1, Bytes.utf8("q"))).isFalse();
    assertThat(wake(1)).isEmpty();
    assertThat(queues.touch(0, Bytes.utf8("q"))).isTrue();
    assertThat(wake(1)).containsExactly(1L);
    queues.remove(wait);
    assertThat(queues.touch(0, Bytes.utf8("q"))).isFalse();
  }
}
