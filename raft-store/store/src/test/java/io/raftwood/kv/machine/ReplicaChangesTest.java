package io.raftwood.kv.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.Change;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.ChangeRing;
import io.raftwood.change.ChangeType;
import io.raftwood.fixtures.ChangeFollower;
import io.raftwood.fixtures.InMemoryTablets;
import io.raftwood.fixtures.KvModel;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.RecordId;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.apply.BarrierHashes;
import io.raftwood.raft.apply.ReplicaState;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.Transaction.Step;
import io.raftwood.raft.transaction.TransactionCodec;
import io.raftwood.storage.TabletStore;
import io.raftwood.storage.rocksdb.RocksDbSettings;
import io.raftwood.storage.rocksdb.RocksDbTabletStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What replicas show of one log, however it comes to them. */
class ReplicaChangesTest {
  private static final long CLOCK = 1_700_000_000_000L;
  private static final RecordId KEY = RecordId.key(Bytes.utf8("key"));
  private static final RecordId FIELD = RecordId.field(Bytes.utf8("t"), Bytes.utf8("f"));

  @TempDir Path directory;

  private final SplittableRandom random = new SplittableRandom(20261222);

  /** A replica and somebody who follows it. */
  private static final class Replica implements AutoCloseable {
    final ChangeRing ring = new ChangeRing(() -> 8 << 20);
    final ReplicaState state;
    final ChangeFollower follower;
    final List<Change> seen = new ArrayList<>();

    Replica(TabletStore store) {
      this.state =
          new ReplicaState(
              "g", store, List.of(new KvMachine()), new BarrierHashes(Runnable::run), ring);
      this.follower = new ChangeFollower(ring.end());
    }

    /** Applies the entries from one to another, counted from 1, as one round. */
    void apply(List<Bytes> log, int from, int to) {
      ReplicaState.Round round = state.beginRound();
      for (int index = from; index <= to; index++) {
        round.apply(index, 1, log.get(index - 1));
      }
      assertThat(ring.end()).as("before the commit").isEqualTo(follower.place());
      round.commit();
      seen.addAll(follower.follow(ring));
    }

    @Override
    public void close() {
      state.close();
    }
  }

  @Test
  void allShowTheSameHoweverRoundsAreCut() {
    List<Bytes> log = log(400);
    try (Replica whole = new Replica(new InMemoryTablets());
        Replica cut = new Replica(new InMemoryTablets())) {
      whole.apply(log, 1, log.size());
      for (int from = 1; from <= log.size(); ) {
        int to = Math.min(log.size(), from + random.nextInt(5));
        cut.apply(log, from, to);
        from = to + 1;
      }
      assertThat(whole.seen).hasSizeGreaterThan(800).isEqualTo(cut.seen);
    }
  }

  @Test
  void aRestartAndASnapshotGoOnWhereTheStateIs() {
    List<Bytes> log = log(100);
    try (RocksDbTabletStore one = tablets("one");
        RocksDbTabletStore other = tablets("other");
        Replica all = new Replica(one);
        Replica late = new Replica(other)) {
      all.apply(log, 1, 60);
      Path checkpoint = directory.resolve("checkpoint");
      all.state.tablet().checkpoint(checkpoint);
      late.apply(log, 1, 10);
      late.state.install(checkpoint);
      assertThat(late.ring.walk(late.follower.place())).as("a gap").isEmpty();
      assertThat(late.ring.begin()).isEqualTo(all.ring.end()).isEqualTo(late.ring.end());
      int before = all.seen.size();
      all.apply(log, 61, 100);
      late.close();
      try (Replica again = new Replica(other)) {
        again.apply(log, 41, 100);
        assertThat(again.seen).isEqualTo(all.seen.subList(before, all.seen.size()));
      }
    }
  }

  @Test
  void aTransactionThatIsUndoneShowsNothing() {
    List<Bytes> log =
        List.of(
            level(),
            EntryCodec.encode(
                CLOCK,
                List.of(
                    transaction(put(KEY, "1"), put(FIELD, "text")),
                    transaction(put(KEY, "2"), increment()),
                    put(KEY, "3"))));
    try (Replica replica = new Replica(new InMemoryTablets())) {
      replica.apply(log, 1, 2);
      assertThat(replica.seen)
          .extracting(change -> change.value().orElseThrow().toUtf8())
          .containsExactly("1", "text", "3");
      assertThat(replica.seen)
          .extracting(Change::next)
          .containsExactly(
              new ChangePosition(1, 1), new ChangePosition(2, 1), new ChangePosition(3, 1));
      assertThat(replica.seen).extracting(Change::type).containsOnly(ChangeType.PUT);
    }
  }

  @Test
  void changesSayWhetherTheirTransactionGoesOn() {
    Bytes entry =
        EntryCodec.encode(
            CLOCK,
            List.of(
                put(KEY, "1"),
                transaction(put(KEY, "2"), put(FIELD, "text")),
                transaction(put(KEY, "3"), increment()),
                put(KEY, "4")));
    try (Replica replica = new Replica(new InMemoryTablets())) {
      List<Bytes> log = List.of(level(), entry);
      replica.apply(log, 1, 2);
      assertThat(replica.seen).extracting(Change::more).containsExactly(false, true, false, false);
    }
  }

  private RocksDbTabletStore tablets(String name) {
    return new RocksDbTabletStore(directory.resolve(name), RocksDbSettings.DEFAULT);
  }

  /** Random commands, one by one and in transactions. */
  private List<Bytes> log(int entries) {
    KvSteps steps = new KvSteps(random, new KvModel());
    List<Bytes> log = new ArrayList<>(List.of(level()));
    while (log.size() < entries) {
      List<Command> commands = new ArrayList<>();
      for (int i = random.nextInt(8); i >= 0; i--) {
        commands.add(
            random.nextInt(4) == 0 ? transaction(command(steps), command(steps)) : command(steps));
      }
      log.add(EntryCodec.encode(CLOCK + 500L * log.size(), commands));
    }
    return log;
  }

  private static Bytes level() {
    return EntryCodec.encode(
        CLOCK, List.of(new KernelCommand.RaiseLevel(FeatureLevel.NEWEST).toCommand()));
  }

  private static Command command(KvSteps steps) {
    return command(steps.command());
  }

  private static Command command(KvCommand command) {
    return Command.of(Family.KV.id(), KvCommandCodec.encode(command));
  }

  private static Command put(RecordId id, String value) {
    return command(new KvCommand.Put(id, Bytes.utf8(value), 0, 0));
  }

  private static Command increment() {
    return command(new KvCommand.Increment(FIELD, 1, 0, 0));
  }

  private static Command transaction(Command... commands) {
    List<Step> steps = new ArrayList<>();
    for (Command command : commands) {
      steps.add(new Step(true, command.family(), command.payload()));
    }
    return Command.of(
        Family.TRANSACTION.id(),
        TransactionCodec.encode(new Transaction(List.of(), steps, List.of())));
  }
}
