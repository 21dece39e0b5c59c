package io.raftwood.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.peer.PeerException;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.Command;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.RetryKey;
import io.raftwood.raft.RetryKeys;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.store.KeyedWrites;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.redis.store.ReplicatedRedisStore;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A node whose first leader applies a write and dies before it replies. */
abstract class DyingLeaderFixture {
  static final Duration PATIENCE = Duration.ofSeconds(30);
  static final Duration SILENCE = Duration.ofMillis(20);
  static final Bytes WRITER = Bytes.utf8("w".repeat(RetryKey.WRITER_BYTES));
  static final RedisCommand INCR = command("incr", "n");
  static final RedisCommand SCRIPT = command("eval", "return redis.call('incr','n')", "0");

  final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  final FakeNetwork network = new FakeNetwork();
  final RequestRouter router =
      new RequestRouter(
          network, group -> Optional.empty(), network, timer, PATIENCE, SILENCE, query -> true);
  InMemoryRedis group = new InMemoryRedis();

  final RetryKeys keys = new RetryKeys();
  final RedisStore store =
      new ReplicatedRedisStore(new KeyedWrites(router, keys), group, any -> false);

  @BeforeEach
  void letTheFirstLeaderDie() {
    network.leader = Optional.of("node1");
    network.replies(
        "node1",
        request -> {
          group.apply(sent(0));
          network.leader = Optional.of("node2");
          return CompletableFuture.failedFuture(new PeerException("connection lost", true));
        });
    network.replies("node2", request -> applyLatest());
  }

  @AfterEach
  void stop() {
    timer.shutdownNow();
  }

  void split() {
    SlotRule rule = SlotRule.WHOLE_NAME;
    int cut = SlotRange.ALL.to() - 1;
    group.apply(new KernelCommand.PrepareSplit(SlotRange.ALL, rule, 0, cut).toCommand());
    group.apply(
        new KernelCommand.Split("data-1", cut, rule, 1, List.of(new PeerId("h", 1, 0)))
            .toCommand());
    assertThat(group.applier().ownership().epoch()).isEqualTo(1);
  }

  Bytes applyAtOldEpoch(Command command) {
    Bytes entry = EntryCodec.encode(group.clockMillis(), List.of(command));
    long index = group.applier().position().index() + 1;
    return group.applier().apply(group.tablet().newBatch(), index, 1, entry).results().get(0);
  }

  CompletableFuture<Bytes> applyLatest() {
    return replied(group.apply(sent(network.requests.size() - 1)));
  }

  static CompletableFuture<Bytes> replied(Bytes result) {
    return CompletableFuture.completedFuture(
        ForwardReply.encode(new ForwardReply.Result(result, 9, ReadConsistency.LINEARIZABLE)));
  }

  Command sent(int number) {
    return ((ForwardRequest.Write) network.requests.get(number)).command();
  }

  RedisReply ask(RedisCommand command) {
    return store.execute(command, options(Optional.empty())).join().value();
  }

  List<CompletableFuture<Replicated<RedisReply>>> pipeline(RedisCommand... commands) {
    return pipeline(router.bundle(keys), commands);
  }

  List<CompletableFuture<Replicated<RedisReply>>> pipeline(
      Bundle bundle, RedisCommand... commands) {
    RequestOptions options = options(Optional.of(bundle));
    var replies = Stream.of(commands).map(command -> store.execute(command, options)).toList();
    bundle.send();
    return replies;
  }

  RequestOptions options(Optional<Bundle> bundle) {
    return new RequestOptions(
        ReadConsistency.LEASE, false, Deadline.after(PATIENCE), Optional.empty(), timer, bundle);
  }

  int resultAndExpiryRows() {
    int rows = 0;
    try (StorageCursor cursor = group.tablet().scan(KeyRange.of(Bytes.of(0, 1), Bytes.of(0, 3)))) {
      while (cursor.next()) {
        rows++;
      }
    }
    return rows;
  }

  static List<RedisReply> values(List<CompletableFuture<Replicated<RedisReply>>> replies) {
    return replies.stream().map(reply -> reply.join().value()).toList();
  }

  static void assertUnknown(CompletableFuture<?> reply) {
    assertThatThrownBy(reply::join).hasCauseInstanceOf(OutcomeUnknownException.class);
  }

  static RedisCommand multi(RedisCommand... calls) {
    return new RedisTransaction(Map.of(), List.of(calls));
  }

  static RedisCommand command(String... arguments) {
    return CommandTable.parse(arguments[0], Stream.of(arguments).map(Bytes::utf8).toList(), 0)
        .orElseThrow();
  }

  static RedisReply number(long value) {
    return new RedisReply.Number(value);
  }
}
