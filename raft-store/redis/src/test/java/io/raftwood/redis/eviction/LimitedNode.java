package io.raftwood.redis.eviction;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.machine.DatabaseMachine;
import io.raftwood.kv.machine.EvictionMachine;
import io.raftwood.kv.machine.KeyLimitMachine;
import io.raftwood.kv.machine.KvMachine;
import io.raftwood.kv.machine.MeasurementMachine;
import io.raftwood.kv.redis.DatabaseLimit;
import io.raftwood.kv.redis.EvictionPolicy;
import io.raftwood.kv.row.Databases;
import io.raftwood.level.FeatureLevel;
import io.raftwood.memory.ByteBudget;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.Replicated;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.store.ReplicatedRedisStore;
import io.raftwood.redis.store.StorePolicy;
import io.raftwood.slot.Ownership;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** A node that leads one group in memory. The test runs its rounds. */
final class LimitedNode implements EvictionHost {
  final InMemoryRedis redis;
  final LimitGate gate = new LimitGate(Duration.ofHours(1));
  final Evictor evictor = new Evictor(this, gate);
  final ByteBudget memory = new ByteBudget(Long.MAX_VALUE);
  final List<UsageReport> sent = new ArrayList<>();
  final ReplicatedRedisStore store;
  Optional<Boolean> allowFlush = Optional.empty();

  /** Holds evictions back once their keys are chosen. */
  CompletableFuture<Void> confirmation = CompletableFuture.completedFuture(null);

  private final List<DatabaseLimit> limits =
      new ArrayList<>(Collections.nCopies(KvLimits.DATABASES, DatabaseLimit.NONE));

  private long nanos;

  LimitedNode() {
    this(FeatureLevel.NEWEST);
  }

  LimitedNode(int level) {
    redis =
        new InMemoryRedis(
            level,
            new EvictionMachine(),
            new MeasurementMachine(),
            new KeyLimitMachine(),
            new DatabaseMachine(new KvMachine()));
    store =
        new ReplicatedRedisStore(
            redis, redis, StorePolicy.flushing(any -> true), () -> false, gate);
  }

  /** Runs a round in each of so many seconds. */
  void pass(int seconds) {
    for (int i = 0; i < seconds; i++) {
      nanos += Duration.ofSeconds(1).toNanos();
      rounds(1);
    }
  }

  void limit(int database, long bytes, EvictionPolicy policy) {
    limits.set(database, new DatabaseLimit(bytes, policy));
  }

  void rounds(int count) {
    for (int i = 0; i < count; i++) {
      evictor.round(nanos, memory);
    }
  }

  static RedisCommand parse(int database, String call) {
    List<Bytes> arguments = Stream.of(call.split(" ")).map(Bytes::utf8).toList();
    return CommandTable.parse(arguments.get(0).toUtf8(), arguments, database).orElseThrow();
  }

  CompletableFuture<RedisReply> send(int database, String call, Duration timeout) {
    RedisCommand command = parse(database, call);
    gate.touch(command);
    return store
        .execute(command, TestOptions.INLINE.until(Deadline.after(timeout)))
        .thenApply(Replicated::value);
  }

  /** Its timeout is too short to wait for eviction. */
  RedisReply call(int database, String call) {
    return send(database, call, Duration.ofMinutes(10)).join();
  }

  /** Sends {@code call} with {@code count} numbers of five digits in the place of {@code #}. */
  void repeat(int database, int count, String call) {
    for (int i = 0; i < count; i++) {
      assertThat(call(database, call.replace("#", Integer.toString(10_000 + i))))
          .isNotInstanceOf(RedisReply.Error.class);
    }
  }

  long keys(int database) {
    return Databases.size(database, redis.tablet());
  }

  int matching(int database, String pattern) {
    return ((RedisReply.Array) call(database, "keys " + pattern)).replies().size();
  }

  /** Another node leads {@code data-1}, which has split once. */
  @Override
  public List<Group> groups() {
    Replica replica =
        new Replica(
            true,
            Ownership.INITIAL,
            redis.tablet(),
            command -> CompletableFuture.completedFuture(redis.apply(command)));
    return List.of(
        new Group("data-0", SlotRange.ALL, 0, Optional.of(replica)),
        new Group("data-1", SlotRange.ALL, 1, Optional.empty()));
  }

  @Override
  public SlotRule rule() {
    return SlotRule.WHOLE_NAME;
  }

  @Override
  public CompletableFuture<List<DatabaseLimit>> limits(ReadConsistency consistency) {
    return consistency == ReadConsistency.LOCAL
        ? CompletableFuture.completedFuture(List.copyOf(limits))
        : confirmation.thenApply(done -> List.copyOf(limits));
  }

  @Override
  public Optional<Boolean> allowsFlush() {
    return allowFlush;
  }

  @Override
  public void broadcast(UsageReport report) {
    sent.add(report);
  }

  @Override
  public void hurry() {
    // The test decides when rounds run.
  }
}
