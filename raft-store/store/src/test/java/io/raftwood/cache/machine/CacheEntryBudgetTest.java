package io.raftwood.cache.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.cache.CacheCommand;
import io.raftwood.cache.CacheCommandCodec;
import io.raftwood.cache.CacheId;
import io.raftwood.cache.CacheLimits;
import io.raftwood.cache.CacheResult;
import io.raftwood.cache.CacheResultCodec;
import io.raftwood.fixtures.InMemoryTablets;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.apply.BarrierHashes;
import io.raftwood.raft.apply.ReplicaState;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.entry.KernelCommand;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Short commands that make an entry write long values again. */
class CacheEntryBudgetTest {
  private static final Bytes DONE = CacheResultCodec.encode(new CacheResult.Done());

  private final ReplicaState.Round round =
      new ReplicaState(
              "cache",
              new InMemoryTablets(),
              List.of(new CacheMachine(new CacheActivity())),
              new BarrierHashes(Runnable::run))
          .beginRound();
  private long index;

  @Test
  void anEntryKeepsOnlySoManyLongValuesInMemory() {
    fill(6, 6);
    List<Command> expires =
        IntStream.range(0, 6).mapToObj(i -> expire(i, Optional.of(key(i)))).toList();
    List<Bytes> results = apply(expires);
    assertThat(results.subList(0, 4)).containsOnly(DONE);
    assertThat(results.subList(4, 6)).containsOnly(CacheResultCodec.CROWDED);
    assertThat(apply(expires)).as("repeated under the same keys").containsOnly(DONE);
  }

  @Test
  void anEntryWritesOneLongValueOnlySoOften() {
    fill(6, 1);
    List<Bytes> results = apply(Collections.nCopies(512, expire(0, Optional.empty())));
    assertThat(results).filteredOn(DONE::equals).hasSizeBetween(16, 64);
  }

  @Test
  void earlierLevelsHaveNoSuchLimit() {
    fill(5, 6);
    assertThat(apply(IntStream.range(0, 6).mapToObj(i -> expire(i, Optional.empty())).toList()))
        .containsOnly(DONE);
  }

  private void fill(int level, int keys) {
    apply(List.of(new KernelCommand.RaiseLevel(level).toCommand()));
    apply(List.of(command(new CacheCommand.SetBudget(1 << 30), Optional.empty())));
    Bytes value = Bytes.wrap(new byte[CacheLimits.VALUE_BYTES_MAX]);
    for (int i = 0; i < keys; i++) {
      apply(
          List.of(command(new CacheCommand.Put(CacheId.key(key(i)), value, 0), Optional.empty())));
    }
  }

  private static Command expire(int key, Optional<Bytes> idempotencyKey) {
    return command(new CacheCommand.Expire(key(key), 60), idempotencyKey);
  }

  private static Bytes key(int number) {
    return Bytes.utf8("key" + number);
  }

  private static Command command(CacheCommand command, Optional<Bytes> idempotencyKey) {
    return new Command(Family.CACHE.id(), idempotencyKey, CacheCommandCodec.encode(command));
  }

  @AfterEach
  void close() {
    round.close();
  }

  private List<Bytes> apply(List<Command> commands) {
    return round.apply(++index, 1, EntryCodec.encode(1, commands)).results();
  }
}
