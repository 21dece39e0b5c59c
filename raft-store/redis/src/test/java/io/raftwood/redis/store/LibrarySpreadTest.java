package io.raftwood.redis.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryShards;
import io.raftwood.fixtures.Seeds;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.codec.InvocationCodec;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.slot.RoutingKey;
import io.raftwood.slot.SlotRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Several groups end with the same libraries, however their changes race and fail. */
class LibrarySpreadTest implements GroupClient {
  /** With the slots 97, 559 and 832. */
  private static final List<String> KEYS = List.of("a", "ra", "zz");

  private final InMemoryShards shards = new InMemoryShards(SlotRule.WHOLE_NAME);

  /** Requests that are under way; each is told whether it is lost. */
  private final List<Consumer<Boolean>> pending = new ArrayList<>();

  private IntPredicate slotIsDown = slot -> false;

  LibrarySpreadTest() {
    shards.split(768);
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> write(
      RoutingKey key, int family, Bytes command, RequestOptions options) {
    return later(key, () -> shards.write(key, family, command, options));
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> read(
      RoutingKey key, Query query, RequestOptions options) {
    return later(key, () -> shards.read(key, query, options));
  }

  private CompletableFuture<Replicated<Bytes>> later(
      RoutingKey key, Supplier<CompletableFuture<Replicated<Bytes>>> request) {
    CompletableFuture<Boolean> lost = new CompletableFuture<>();
    pending.add(lost::complete);
    return lost.thenCompose(dropped ->
        dropped || slotIsDown.test(key.placement(shards.rule()))
            ? CompletableFuture.failedFuture(new GroupUnavailableException("no leader"))
            : request.get());
  }

  /** Through a node of its own. */
  private CompletableFuture<RedisReply> send(String... call) {
    return new ReplicatedRedisStore(this, shards, database -> false)
        .execute(
            CommandTable.parse(Stream.of(call).map(Bytes::utf8).toList()).orElseThrow(),
            TestOptions.INLINE)
        .thenApply(Replicated::value);
  }

  private static String library(String name, int edition) {
    return "#!lua name=%s\nredis.register_function('%s', function() return %d end)"
        .formatted(name, name, edition);
  }

  private void drain() {
    while (!pending.isEmpty()) {
      pending.remove(0).accept(false);
    }
  }

  private void repair() {
    new LibraryRepair(this, shards, group -> true, Runnable::run).tick();
    drain();
  }

  private List<RedisReply> results(String function) {
    return KEYS.stream().map(key -> shards.call(0, "fcall", function, "1", key)).toList();
  }

  @Test
  void anInterruptedLoadHasAnUnknownOutcomeAndItsRepetitionCompletesIt() {
    shards.split(512);
    slotIsDown = slot -> slot == 512;
    CompletableFuture<RedisReply> first = send("function", "load", library("f", 1));
    drain();

    assertThatThrownBy(first::join).hasCauseInstanceOf(OutcomeUnknownException.class);
    assertThat(results("f"))
        .containsExactly(
            new RedisReply.Number(1),
            RedisReply.Error.of("Function not found"),
            new RedisReply.Number(1));

    slotIsDown = slot -> false;
    CompletableFuture<RedisReply> second = send("function", "load", library("f", 1));
    drain();
    assertThat(second).isCompletedWithValue(RedisReply.Error.of("Library 'f' already exists"));
    assertThat(results("f")).containsOnly(new RedisReply.Number(1));
  }

  @Test
  void aFirstGroupThatHasLostChangesGetsThemBack() {
    Invocation load =
        ((GenericCommand)
                CommandTable.parse(
                        Stream.of("function", "load", library("f", 1)).map(Bytes::utf8).toList())
                    .orElseThrow())
            .invocation();
    shards.apply(768, Command.of(Family.REDIS.id(), InvocationCodec.encode(load)));
    repair();

    assertThat(results("f")).containsOnly(new RedisReply.Number(1));
  }

  @Test
  void racingChangesAndASplitLeaveAllGroupsEqual() {
    Random random = new Random(Seeds.chosen());
    shards.splitAfter(500, 512);
    for (int round = 0; round < 200; round++) {
      boolean lossy = round % 2 == 0;
      List<CompletableFuture<RedisReply>> replies = new ArrayList<>();
      while (replies.size() < 4 || !pending.isEmpty()) {
        if (pending.isEmpty() || replies.size() < 4 && random.nextInt(4) == 0) {
          replies.add(anyChange(random));
        } else {
          pending.remove(random.nextInt(pending.size())).accept(lossy && random.nextInt(5) == 0);
        }
      }
      if (lossy) {
        repair();
      } else {
        assertThat(replies).allMatch(reply -> reply.isDone() && !reply.isCompletedExceptionally());
      }
      for (String name : List.of("f0", "f1")) {
        assertThat(Set.copyOf(results(name))).as("round " + round).hasSize(1);
      }
    }
    assertThat(shards.groups()).hasSize(3);
  }

  private CompletableFuture<RedisReply> anyChange(Random random) {
    String name = "f" + random.nextInt(2);
    return switch (random.nextInt(8)) {
      case 0 -> send("function", "flush");
      case 1 -> send("function", "delete", name);
      case 2 -> send("function", "load", library(name, random.nextInt(3)));
      default -> send("function", "load", "replace", library(name, random.nextInt(3)));
    };
  }
}
