package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryTablets;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.apply.BarrierHashes;
import io.raftwood.raft.apply.ReplicaState;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.TransactionCodec;
import io.raftwood.raft.transaction.TransactionResult;
import io.raftwood.redis.Expiry;
import io.raftwood.redis.ObjectWrite;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.SetOperation;
import io.raftwood.redis.codec.RedisReplyCodec;
import io.raftwood.redis.codec.RedisWriteCodec;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Short commands that write long values, many at once: nodes have to hold what one entry writes.
 */
class EntryBudgetTest {
  private static final int VALUE_BYTES = 10 << 20;
  private static final RedisReply.Number LENGTH = new RedisReply.Number(VALUE_BYTES + 1);
  private static final RedisWrite SHORT = new RedisWrite.Increment(Bytes.utf8("n"), 1);

  private final ReplicaState state =
      new ReplicaState(
          "data-0",
          new InMemoryTablets(),
          List.of(new RedisMachine()),
          new BarrierHashes(Runnable::run));
  private ReplicaState.Round round;
  private long index;

  @BeforeEach
  void raise() {
    round = state.beginRound();
    apply(new KernelCommand.RaiseLevel(FeatureLevel.NEWEST).toCommand());
  }

  @AfterEach
  void close() {
    round.close();
    state.close();
  }

  private Bytes apply(Command command) {
    Bytes entry = EntryCodec.encode(1, List.of(command));
    return round.apply(++index, 1, entry).results().get(0);
  }

  private List<RedisReply> apply(List<RedisWrite> commands) {
    List<Command> bundle =
        commands.stream()
            .map(one -> Command.of(Family.REDIS.id(), RedisWriteCodec.encode(one)))
            .toList();
    return BundleCodec.parts(apply(BundleCodec.ofCommands(bundle)), bundle.size()).stream()
        .map(RedisReplyCodec::decode)
        .toList();
  }

  private static RedisWrite lengthen(int key) {
    return new RedisWrite.SetRange(Bytes.utf8("k" + key), VALUE_BYTES, Bytes.utf8("x"));
  }

  /** Nothing behind the first refusal is carried out: who repeats the rest keeps the order. */
  @Test
  void whatAnEntryHasNoRoomForIsRefusedWithAllBehindIt() {
    List<RedisWrite> commands = new ArrayList<>();
    for (int key = 0; key < 6; key++) {
      commands.add(lengthen(key));
    }
    commands.add(SHORT);
    assertThat(apply(commands))
        .containsExactly(
            LENGTH,
            LENGTH,
            LENGTH,
            LENGTH,
            RedisErrors.CROWDED,
            RedisErrors.CROWDED,
            RedisErrors.CROWDED);
    assertThat(apply(List.of(lengthen(4), SHORT)))
        .containsExactly(LENGTH, new RedisReply.Number(1));
  }

  /** A few bytes are enough to copy thousands of members. */
  @Test
  void copiedElementsNeedRoomToo() {
    List<Bytes> members = new ArrayList<>();
    for (int i = 0; i < 2000; i++) {
      members.add(Bytes.utf8("m" + i));
    }
    Bytes set = Bytes.utf8("s");
    apply(List.of(new ObjectWrite.AddMembers(set, members)));
    List<RedisWrite> copies = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      Bytes to = Bytes.utf8("s" + i);
      copies.add(new ObjectWrite.StoreSet(to, SetOperation.UNION, List.of(set)));
    }
    List<RedisReply> replies = apply(copies);
    int done = replies.indexOf(RedisErrors.CROWDED);
    assertThat(done).isBetween(40, 55);
    assertThat(replies.subList(0, done)).containsOnly(new RedisReply.Number(2000));
    assertThat(replies.subList(done, 60)).containsOnly(RedisErrors.CROWDED);
  }

  /** Its result had no room; but it is as with any other: nothing may overtake it. */
  @Test
  void soItIsBehindATransactionThatHadNoRoom() {
    int count = 17;
    List<RedisWrite> values = new ArrayList<>();
    List<Command> commands = new ArrayList<>();
    for (int key = 0; key < count; key++) {
      Bytes name = Bytes.utf8("k" + key);
      values.add(new RedisWrite.SetRange(name, 1_000_000, Bytes.utf8("x")));
      Bytes removal = RedisWriteCodec.encode(new RedisWrite.GetAndDelete(name));
      Transaction alone =
          new Transaction(
              List.of(),
              List.of(new Transaction.Step(true, Family.REDIS.id(), removal)),
              List.of());
      commands.add(Command.of(Family.TRANSACTION.id(), TransactionCodec.encode(alone)));
    }
    apply(values);
    commands.add(Command.of(Family.REDIS.id(), RedisWriteCodec.encode(SHORT)));
    List<Bytes> results =
        BundleCodec.parts(apply(BundleCodec.ofCommands(commands)), commands.size());
    assertThat(TransactionCodec.result(results.get(count - 1)))
        .isEqualTo(new TransactionResult.Crowded());
    assertThat(RedisReplyCodec.decode(results.get(count))).isEqualTo(RedisErrors.CROWDED);
  }

  /** After a restart all entries of the log may come in one round. */
  @Test
  void aRoundIsCommittedOnceItHoldsMuch() {
    apply(List.of(lengthen(0)));
    round.commit();
    long before = index;
    for (int seconds = 1; seconds <= 4; seconds++) {
      Expiry expiry = new Expiry(Expiry.Rule.AFTER, seconds * 1000L);
      apply(List.of(new RedisWrite.Expire(Bytes.utf8("k0"), expiry, RedisWrite.ExpireWhen.ALWAYS)));
    }
    assertThat(state.applied().index()).isEqualTo(before + 4);
  }

  /** Members of sets stand in the keys of rows. */
  @Test
  void soItIsIfTheKeysOfRowsAreLong() {
    List<Bytes> members = new ArrayList<>();
    for (int i = 0; i < 9; i++) {
      members.add(Bytes.wrap(new byte[2_000_000 + i]));
    }
    apply(List.of(new ObjectWrite.AddMembers(Bytes.utf8("s"), members)));
    assertThat(state.applied().index()).isEqualTo(index);
    apply(List.of(new ObjectWrite.RemoveElements(ObjectType.SET, Bytes.utf8("s"), members)));
    assertThat(state.applied().index()).isEqualTo(index);
  }
}
