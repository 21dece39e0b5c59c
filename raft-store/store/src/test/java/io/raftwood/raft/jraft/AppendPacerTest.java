package io.raftwood.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.google.protobuf.ByteString;
import io.raftwood.raft.jraft.patch.LargeEntries;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class AppendPacerTest {
  private static final long ROUND_TRIP = 1_000_000;

  private final Deque<AppendEntriesRequest> sent = new ArrayDeque<>();
  private final Deque<InvokeCallback> awaited = new ArrayDeque<>();
  private final Deque<Runnable> alarms = new ArrayDeque<>();
  private final List<Long> replied = new ArrayList<>();
  private long alarmNanos;
  private long now = -5;
  private long last;
  private long committed;
  private final AppendPacer pacer =
      new AppendPacer(
          new AppendPacer.Leader(
              () -> committed,
              () -> now,
              (nanos, task) -> {
                alarmNanos = nanos;
                alarms.add(task);
              }),
          (request, callback) -> {
            sent.add(request);
            awaited.add(callback);
          });

  @Test
  void aFollowerOfTheQuorumGetsEachEntryAtOnceAndSomeCommitIndexes() {
    stream();
    for (int i = 0; i < 5 * AppendPacer.BATCH; i++) {
      add(next("x"));
      reply(true);
      committed = last;
    }
    assertThat(sent).hasSize(5 * AppendPacer.BATCH);
    assertThat(sent).filteredOn(request -> request.getCommittedIndex() > 0).hasSize(5);
    assertThat(pacer.suspend()).isTrue();
  }

  @Test
  void anotherGetsOneMessageWhoseReplyGoesToEachAppendInOrder() {
    leaveQuorum();
    long before = last;
    for (String data : "a b c d e f g h".split(" ", -1)) {
      assertThat(sent).isEmpty();
      add(next(data));
      committed = last;
    }
    AppendEntriesRequest merged = sent.remove();
    assertThat(merged.getPrevLogIndex()).isEqualTo(before);
    assertThat(merged.getEntriesCount()).isEqualTo(8);
    assertThat(merged.getData().toStringUtf8()).isEqualTo("abcdefgh");
    assertThat(merged.getCommittedIndex()).isEqualTo(last - 1);
    assertThat(replied).hasSize((int) before);
    reply(true);
    assertThat(replied).hasSize((int) last).isSorted();
  }

  @Test
  void aStalledQuorumWaitsForOneIntervalOnly() {
    leaveQuorum();
    add(next("a"));
    assertThat(alarmNanos).isEqualTo(AppendPacer.BATCH * ROUND_TRIP);
    alarms.remove().run();
    add(next("b"));
    assertThat(sent).hasSize(1);
    reply(true);
    add(next("c"));
    assertThat(sent).hasSize(3);
  }

  @Test
  void theIntervalOfASlowFollowerIsBounded() {
    stream();
    add(next("a"));
    committed = last;
    now += 30 * ROUND_TRIP;
    reply(true);
    add(next("b"));
    assertThat(alarmNanos).isEqualTo(AppendPacer.INTERVAL_MAX.toNanos());
  }

  @Test
  void onlySmallConsecutiveAppendsToOneReplicaAreMerged() {
    List<Supplier<AppendEntriesRequest.Builder>> others =
        List.of(
            () -> next("b").setTerm(2),
            () -> next("b").setPeerId("follower:1:1"),
            () -> next("b").setPrevLogIndex(3),
            () -> next("").clearEntries(),
            () -> next("b".repeat(AppendPacer.BYTES_MAX)),
            () ->
                next(
                    ByteString.copyFrom(LargeEntries.placeholder(new LogId(), 1 << 20).getData())));
    leaveQuorum();
    for (Supplier<AppendEntriesRequest.Builder> other : others) {
      List<AppendEntriesRequest> added = List.of(add(next("a")), add(other.get()));
      alarms.forEach(Runnable::run);
      assertThat(sent).containsExactlyElementsOf(added);
      sent.clear();
    }
  }

  @Test
  void nothingIsDelayedWhileSomebodyWaitsForTheFollower() {
    leaveQuorum();
    AppendEntriesRequest held = add(next("a"));
    assertThat(pacer.suspend()).isTrue();
    assertThat(sent).containsExactly(held);
    assertThat(add(next("b"))).isEqualTo(sent.getLast());
    assertThat(pacer.suspend()).isFalse();
  }

  @Test
  void aFewWritesAfterAPauseAreNotDelayed() {
    leaveQuorum();
    now += AppendPacer.PAUSE.toNanos();
    for (int i = 0; i < AppendPacer.STREAM_APPENDS; i++) {
      assertThat(add(next("a"))).isEqualTo(sent.getLast());
    }
  }

  @Test
  void aRejectionEndsTheBatching() {
    leaveQuorum();
    add(next("a"));
    committed = last;
    alarms.remove().run();
    reply(false);
    add(next("b"));
    assertThat(sent).hasSize(2);
  }

  private void stream() {
    for (int i = 0; i < AppendPacer.STREAM_APPENDS; i++) {
      add(next("x"));
      reply(true);
      committed = last;
    }
    sent.clear();
  }

  private void leaveQuorum() {
    stream();
    add(next("x"));
    committed = last;
    reply(true);
    sent.clear();
  }

  private AppendEntriesRequest.Builder next(String data) {
    return next(ByteString.copyFromUtf8(data));
  }

  private AppendEntriesRequest.Builder next(ByteString data) {
    return AppendEntriesRequest.newBuilder()
        .setGroupId("group")
        .setServerId("leader:1")
        .setPeerId("follower:1")
        .setTerm(1)
        .setPrevLogTerm(1)
        .setPrevLogIndex(last++)
        .setCommittedIndex(committed)
        .addEntries(
            EntryMeta.newBuilder()
                .setTerm(1)
                .setType(EntryType.ENTRY_TYPE_DATA)
                .setDataLen(data.size()))
        .setData(data);
  }

  private AppendEntriesRequest add(AppendEntriesRequest.Builder builder) {
    AppendEntriesRequest request = builder.build();
    pacer.add(request, (result, failure) -> replied.add(request.getPrevLogIndex()));
    return request;
  }

  private void reply(boolean success) {
    now += ROUND_TRIP;
    awaited
        .remove()
        .complete(AppendEntriesResponse.newBuilder().setTerm(1).setSuccess(success).build(), null);
  }
}
