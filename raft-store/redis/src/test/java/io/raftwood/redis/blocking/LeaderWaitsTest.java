package io.raftwood.redis.blocking;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.KeyListener;
import io.raftwood.fixtures.InMemoryBlocking;
import io.raftwood.redis.Awaited;
import io.raftwood.redis.InternalCommand;
import io.raftwood.redis.ReceiptOwner;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the leader reads on a borrowed thread, and what it leaves to its own. */
class LeaderWaitsTest {
  private final InMemoryBlocking cluster = new InMemoryBlocking(true);
  private final Queue<Runnable> own = new ArrayDeque<>();
  private final WaitTasks tasks = new WaitTasks(own::add, () -> true);
  private final LeaderWaits waits =
      new LeaderWaits(
          cluster.host("n1"), new ReceiptOwner("n1", 1), (group, ids) -> {}, tasks, () -> 0);

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void aShortReadNeedsNoOtherThread() {
    cluster.call("rpush q0 a");
    awaitOnBorrowedThread(1, Awaited.Kind.ELEMENT);
    assertThat(cluster.messages()).hasSize(1);
    assertThat(own).isEmpty();
  }

  @Test
  void manyKeysAreLeftToTheOwnThread() {
    cluster.call("rpush q999 a");
    awaitOnBorrowedThread(1000, Awaited.Kind.ELEMENT);
    assertThat(cluster.sent(InternalCommand.COUNT)).isLessThan(100);
    assertWokenByOwnThread();
  }

  @Test
  void largeEntriesAreLeftToTheOwnThread() {
    cluster.call("xgroup create q0 g $ mkstream");
    cluster.call("xadd q0 * f " + "x".repeat(3 << 19));
    cluster.call("xadd q0 * f " + "x".repeat(3 << 20));
    awaitOnBorrowedThread(1, Awaited.Kind.GROUP_ENTRY);
    assertWokenByOwnThread();
  }

  @Test
  void aCountThatWaitsForTheDiskIsMadeOnceAndWakesAfterwards() {
    CompletableFuture<Void> disk = new CompletableFuture<>();
    cluster.holdQueries(disk);
    cluster.call("rpush q0 a");
    awaitOnBorrowedThread(1, Awaited.Kind.ELEMENT);
    disk.complete(null);
    assertWokenByOwnThread();
    assertThat(cluster.sent(InternalCommand.COUNT)).isOne();
  }

  @Test
  void aPushWhileTheCountWaitsIsNotMissed() {
    CompletableFuture<Void> disk = new CompletableFuture<>();
    cluster.holdQueries(disk);
    awaitOnBorrowedThread(1, Awaited.Kind.ELEMENT);
    cluster.call("rpush q0 a");
    disk.complete(null);
    assertWokenByOwnThread();
  }

  @Test
  void onlyAChangeOfAnAwaitedKeyWakesAThread() {
    awaitOnBorrowedThread(1, Awaited.Kind.ELEMENT);
    KeyListener changes = cluster.listener("n1");

    changes.changed(0, Bytes.utf8("other"));
    changes.changed(1, Bytes.utf8("q0"));
    assertThat(own).isEmpty();
    changes.changed(0, Bytes.utf8("q0"));
    assertThat(own).hasSize(1);
  }

  private void awaitOnBorrowedThread(int keys, Awaited.Kind kind) {
    List<Awaited> awaited =
        IntStream.range(0, keys)
            .mapToObj(i -> new Awaited(0, Bytes.utf8("q" + i), kind, Bytes.utf8("g")))
            .toList();
    String group = cluster.host("n1").groups().groups().get(0).name();
    var entry = new WaitMessage.Entry(1, 0, awaited, false);
    var update =
        new WaitMessage.Update(
            new ReceiptOwner("n2", 7), group, 1, true, List.of(entry), List.of());
    tasks.executeOn(Runnable::run, () -> waits.update(update));
  }

  private void assertWokenByOwnThread() {
    assertThat(cluster.messages()).isEmpty();
    own.remove().run();
    assertThat(cluster.messages()).hasSize(1);
  }
}
