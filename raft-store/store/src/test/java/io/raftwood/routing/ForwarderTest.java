package io.raftwood.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.Await;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerException;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.failure.DiskFullException;
import io.raftwood.raft.failure.OverloadedException;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Requests that would be under way at once share messages; each gets its own answer. */
class ForwarderTest {
  private static final NodeAddress LEADER = new NodeAddress("node1", 7400);
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final int LONG_FAMILY = 9;

  private final List<ForwardRequest> sent = new ArrayList<>();
  private final List<CompletableFuture<Bytes>> replies = new ArrayList<>();
  private final PeerTransport transport =
      new PeerTransport() {
        @Override
        public CompletableFuture<Bytes> call(
            NodeAddress address, PeerMessageKind kind, Bytes request, Duration timeout) {
          sent.add(ForwardRequest.decode(request));
          replies.add(new CompletableFuture<>());
          return replies.getLast();
        }

        @Override
        public long distanceNanos(NodeAddress address) {
          return distance;
        }
      };
  private long now;
  private long distance;
  private final List<Runnable> alarms = new ArrayList<>();
  private final Forwarder forwarder =
      new Forwarder(
          transport,
          new RequestRules() {
            @Override
            public boolean isShort(Query query) {
              return query.family() != LONG_FAMILY;
            }
          },
          () -> now,
          (nanos, task) -> alarms.add(task));

  @Test
  void whatWaitsForAnAnswerLeavesTogetherAndIsAnsweredOneByOne() {
    List<CompletableFuture<ForwardReply.Result>> asked = writes(4);
    assertThat(sent).hasSize(1);
    replyToTheFirst();
    assertThat(asked.get(0).join().result()).isEqualTo(Bytes.utf8("result 0"));
    assertThat(sent).hasSize(2);
    Command together = ((ForwardRequest.Write) sent.get(1)).command();
    assertThat(together.family()).isEqualTo(Family.BUNDLE.id());
    assertThat(together.payload().toUtf8()).contains("command 1", "command 2", "command 3");
    reply(1, results("result 1", "result 2", "result 3"));
    for (int i = 1; i < 4; i++) {
      assertThat(asked.get(i).join().result()).isEqualTo(Bytes.utf8("result " + i));
    }
  }

  @Test
  void messagesToADistantLeaderDoNotWaitForReplies() {
    distance = 8_000_000;
    for (int message = 1; message <= 5; message++) {
      write("one", Optional.empty());
      assertThat(sent).hasSize(message);
      now += distance / 8;
    }
    writes(3);
    assertThat(sent).as("within a gap they are batched").hasSize(6);
  }

  @Test
  void whoWasAnsweredAndAsksAgainLeavesWithThoseWhoWait() {
    writes(4);
    reply(0, Bytes.EMPTY);
    assertThat(sent).as("a fourth is expected").hasSize(1);
    write("again", Optional.empty());
    assertThat(sent).hasSize(2);
    assertThat(((ForwardRequest.Write) sent.get(1)).command().payload().toUtf8())
        .contains("command 1", "command 2", "command 3", "again");
  }

  @Test
  void whereAsManyAskMeanwhileTwoMessagesAreUnderWayAndNoneWaitsForMore() {
    write("first", Optional.empty());
    for (int message = 0; message < 4; message++) {
      write("one", Optional.empty());
      reply(message, Bytes.EMPTY);
      passTime();
    }
    int before = sent.size();
    write("one more", Optional.empty());
    assertThat(sent).hasSize(before + 1);
    write("waits", Optional.empty());
    assertThat(sent).hasSize(before + 1);
  }

  @Test
  void whatMayBeRepeatedOrTakesLongLeavesAloneAndAtOnce() {
    for (int i = 0; i < 4; i++) {
      write("once", Optional.of(Bytes.utf8("key " + i)));
      read(LONG_FAMILY);
    }
    assertThat(sent).hasSize(8);
  }

  @Test
  void nobodyWaitsForANodeThatIsSilent() {
    writes(4);
    assertThat(sent).hasSize(1);
    now = Duration.ofMillis(20).toNanos();
    write("command", Optional.empty());
    assertThat(sent).hasSize(2);
  }

  @Test
  void whatWaitsBehindASlowWriteLeavesThoughNothingElseComes() {
    writes(2);
    now = Duration.ofMillis(20).toNanos();

    passTime();

    assertThat(sent).hasSize(2);
  }

  @Test
  void writesThatTheLeaderDeclinesTogetherAreSentAndAnsweredSingly() {
    List<CompletableFuture<ForwardReply.Result>> asked = writes(3);
    replyToTheFirst();

    replies.get(1).complete(ForwardReply.encode(ForwardRequest.Write.DECLINED));
    reply(3, Bytes.utf8("cheap"));

    assertThat(sent)
        .extracting(request -> ((ForwardRequest.Write) request).merged())
        .containsExactly(false, true, false, false);
    assertThat(asked.get(1)).isNotDone();
    assertThat(asked.get(2).join().result()).isEqualTo(Bytes.utf8("cheap"));
  }

  @Test
  void aFailureIsOneOfAllInTheMessage() {
    List<CompletableFuture<ForwardReply.Result>> asked = writes(3);
    replyToTheFirst();
    replies.get(1).completeExceptionally(new PeerException("connection lost", true));
    for (CompletableFuture<ForwardReply.Result> each : asked.subList(1, 3)) {
      assertThatThrownBy(each::join).hasCauseInstanceOf(PeerException.class);
    }
  }

  /** There is no room for a write, but for the deletion beside it. */
  @Test
  void whatIsRefusedTogetherForLackOfRoomIsAskedOneByOne() {
    List<CompletableFuture<ForwardReply.Result>> asked = writes(3);
    replyToTheFirst();
    replies.get(1).complete(ForwardReply.encode(new DiskFullException("full")));
    assertThat(sent).hasSize(4);
    replies.get(2).complete(ForwardReply.encode(new DiskFullException("full")));
    reply(3, Bytes.utf8("deleted"));
    assertThatThrownBy(asked.get(1)::join).hasCauseInstanceOf(DiskFullException.class);
    assertThat(asked.get(2).join().result()).isEqualTo(Bytes.utf8("deleted"));
  }

  @Test
  void queriesThatWereLeftOutBecauseOfLongAnswersAreAskedAgain() {
    List<CompletableFuture<ForwardReply.Result>> asked = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      asked.add(read(1));
    }
    replyToTheFirst();
    reply(1, results("long"));
    assertThat(asked.get(1).join().result()).isEqualTo(Bytes.utf8("long"));
    reply(2, Bytes.utf8("second"));
    assertThat(asked.get(2).join().result()).isEqualTo(Bytes.utf8("second"));
  }

  /** Each might have an answer of many megabytes. */
  @Test
  void manyThatWereLeftOutLeaveTogetherAgain() {
    List<CompletableFuture<ForwardReply.Result>> asked = new ArrayList<>();
    for (int i = 0; i < 9; i++) {
      asked.add(read(1));
    }
    replyToTheFirst();
    reply(1, results("long"));
    assertThat(sent).hasSize(3);
    reply(2, results("2", "3", "4", "5", "6", "7", "8"));
    assertThat(asked.get(8).join().result()).isEqualTo(Bytes.utf8("8"));
  }

  @Test
  void aDeliveredResultIsNotKeptForTheQueriesThatWereLeftOut() {
    read(1);
    WeakReference<?> delivered = new WeakReference<>(read(1));
    CompletableFuture<ForwardReply.Result> leftOut = read(1);
    replyToTheFirst();
    reply(1, results("long"));
    Await.until(
        PATIENCE,
        () -> "the delivered result is collected",
        () -> {
          System.gc();
          return delivered.refersTo(null);
        });
    assertThat(leftOut).isNotDone();
  }

  /** One of them may have an answer for which there is no room. */
  @Test
  void queriesThatAreRefusedTogetherAreAskedOneByOne() {
    List<CompletableFuture<ForwardReply.Result>> asked = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      asked.add(read(1));
    }
    replyToTheFirst();
    OverloadedException refusal = new OverloadedException("no room");
    replies.get(1).complete(ForwardReply.encode(refusal));
    assertThat(sent).hasSize(4);
    replies.get(2).complete(ForwardReply.encode(refusal));
    reply(3, Bytes.utf8("short"));
    assertThatThrownBy(asked.get(1)::join).hasCauseInstanceOf(OverloadedException.class);
    assertThat(asked.get(2).join().result()).isEqualTo(Bytes.utf8("short"));
  }

  private List<CompletableFuture<ForwardReply.Result>> writes(int count) {
    List<CompletableFuture<ForwardReply.Result>> asked = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      asked.add(write("command " + i, Optional.empty()));
    }
    return asked;
  }

  /** Who was answered does not come back, and the others go without it. */
  private void replyToTheFirst() {
    reply(0, Bytes.utf8("result 0"));
    passTime();
  }

  private void passTime() {
    now += Duration.ofMillis(5).toNanos();
    List<Runnable> due = List.copyOf(alarms);
    alarms.clear();
    due.forEach(Runnable::run);
  }

  private CompletableFuture<ForwardReply.Result> write(String command, Optional<Bytes> key) {
    Command sending = new Command(1, key, Bytes.utf8(command));
    return forwarder.send(
        LEADER, new ForwardRequest.Write("data-0", 1000, sending), PATIENCE, Duration.ZERO);
  }

  private CompletableFuture<ForwardReply.Result> read(int family) {
    Query query = new Query(family, Bytes.utf8("query"));
    return forwarder.send(
        LEADER,
        new ForwardRequest.Read("data-0", 1000, ReadConsistency.LEASE, query),
        PATIENCE,
        Duration.ZERO);
  }

  private void reply(int message, Bytes result) {
    replies
        .get(message)
        .complete(
            ForwardReply.encode(new ForwardReply.Result(result, 7, ReadConsistency.LINEARIZABLE)));
  }

  /** As {@link BundleCodec} writes them. */
  private static Bytes results(String... results) {
    ByteWriter writer = new ByteWriter().u8(BundleCodec.FORMAT).varint(results.length);
    for (String result : results) {
      writer.sized(Bytes.utf8(result));
    }
    return writer.toBytes();
  }
}
