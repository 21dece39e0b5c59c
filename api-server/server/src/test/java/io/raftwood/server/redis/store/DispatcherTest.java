package io.raftwood.server.redis.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.memory.ByteBudget;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.RedisTransaction.Watched;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.redis.syntax.RedisSyntax;
import io.raftwood.server.client.LongReads;
import io.raftwood.server.redis.FakeRedisStore;
import io.raftwood.server.redis.TestBackend;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DispatcherTest {
  private static final RequestOptions OPTIONS =
      new RequestOptions(
          ReadConsistency.LEASE,
          false,
          Deadline.after(Duration.ofMinutes(1)),
          Optional.empty(),
          Runnable::run);

  private final LongReads threads = new LongReads();
  private final NodeScripts scripts = new NodeScripts();
  private final List<String> asked = Collections.synchronizedList(new ArrayList<>());

  @AfterEach
  void stop() {
    threads.stop();
  }

  /** Everything about objects is long. */
  private final RedisStore groups =
      (command, options) -> {
        boolean brief = command instanceof RedisRead.IfShort;
        asked.add((brief ? "brief " : "whole ") + Thread.currentThread().getName());
        RedisReply reply = brief ? RedisErrors.LONG : RedisReply.OK;
        return CompletableFuture.completedFuture(new Replicated<>(reply, 1, false));
      };

  private final RedisStore store = dispatcher(new TestBackend(groups));

  private Dispatcher dispatcher(TestBackend backend) {
    return new Dispatcher(
        backend.build(new FakeRedisStore()::bundle),
        scripts,
        threads,
        new ByteBudget(1 << 20),
        new PrometheusRegistry());
  }

  private static RedisCommand command(String call) {
    return RedisSyntax.read(Stream.of(call.split(" ")).map(Bytes::utf8).toList()).orElseThrow();
  }

  private RedisReply ask(String call) {
    return store.execute(command(call), OPTIONS).join().value();
  }

  @Test
  void whatTakesLongIsAskedAgainWhereNobodyWaits() {
    String here = Thread.currentThread().getName();
    assertThat(ask("hgetall h")).isEqualTo(RedisReply.OK);
    assertThat(asked).containsExactly("brief " + here, "whole http-listing");
  }

  @Test
  void longRepliesDoNotPileUpBeforeTheirThread() throws InterruptedException {
    RedisReply reply = new RedisReply.Bulk(Bytes.wrap(new byte[20 << 20]));
    RedisStore patient =
        dispatcher(
            new TestBackend((command, options) ->
                CompletableFuture.completedFuture(new Replicated<>(reply, 1, false))));
    BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    RequestOptions busy =
        new RequestOptions(
            ReadConsistency.LEASE, false, OPTIONS.deadline(), Optional.empty(), tasks::add);
    RedisCommand read = command("mget" + " k".repeat(100));

    CompletableFuture<Replicated<RedisReply>> first = patient.execute(read, busy);
    Runnable handOver = tasks.take();
    assertThatThrownBy(patient.execute(read, OPTIONS)::join)
        .hasCauseInstanceOf(OverloadedException.class);
    handOver.run();
    assertThat(first.join().value()).isSameAs(reply);
    assertThat(patient.execute(read, OPTIONS).join().value()).isSameAs(reply);
  }

  private void look(int watched, String... calls) {
    Map<Watched, Long> keys = new HashMap<>();
    while (keys.size() < watched) {
      keys.put(new Watched(0, Bytes.utf8("k" + keys.size())), 0L);
    }
    List<RedisCommand> commands = Stream.of(calls).map(DispatcherTest::command).toList();
    store.execute(new RedisTransaction(keys, commands), OPTIONS).join();
  }

  @Test
  void transactionsThatReadMuchAreCarriedOutWhereNobodyWaits() {
    look(100, "get k");
    look(0, "hgetall h");
    look(0, "mget" + " k".repeat(100));
    look(0, Collections.nCopies(100, "get k").toArray(String[]::new));
    assertThat(asked).hasSize(4).containsOnly("whole http-listing");
    asked.clear();
    look(3, "get k", "hget h f");
    look(100, "set k v");
    assertThat(asked).hasSize(2).containsOnly("whole " + Thread.currentThread().getName());
  }

  @Test
  void aTransactionTakesTheStepsOfAllItsCalls() {
    InMemoryRedis redis = new InMemoryRedis();
    redis.call("set", "k", "v");
    Bytes payload = ((RedisReply.Bulk) redis.call("dump", "k")).value();
    RedisCommand restore =
        CommandTable.parse(
                List.of(Bytes.utf8("restore"), Bytes.utf8("lock"), Bytes.utf8("0"), payload))
            .orElseThrow();
    String release =
        "if redis.call('get',KEYS[1]) == ARGV[1] then return redis.call('del',KEYS[1]) end return 0";
    String sha = scripts.load(Bytes.utf8(release)).orElseThrow();
    RedisCommand script =
        CommandTable.parse(Stream.of("evalsha", sha, "1", "lock", "v").map(Bytes::utf8).toList())
            .orElseThrow();
    RedisCommand both = new RedisTransaction(Map.of(), List.of(restore, script));

    assertThat(dispatcher(new TestBackend(redis)).execute(both, OPTIONS).join().value())
        .isEqualTo(new RedisReply.Array(List.of(RedisReply.OK, new RedisReply.Number(1))));
  }

  @Test
  void whatIsShortForCertainIsAskedAtOnce() {
    String here = Thread.currentThread().getName();
    for (String call : List.of("hget h f", "hlen h", "hset h f v", "get k")) {
      assertThat(ask(call)).isEqualTo(RedisReply.OK);
    }
    assertThat(asked).hasSize(4).containsOnly("whole " + here);
  }

  @Test
  void theLeaderReadsOnTheSpotUnlessThatTakesLong() {
    Function<RedisCommand, Optional<RedisReply>> reads =
        read ->
            Optional.of(
                RedisTransaction.keys(read).contains(Bytes.utf8("long"))
                    ? RedisErrors.LONG
                    : RedisReply.NIL);
    RedisStore leading = dispatcher(new TestBackend(groups).leading(keys -> List.of(), reads));
    for (String call : List.of("hgetall", "mget" + " k".repeat(100))) {
      assertThat(leading.execute(command(call + " short"), OPTIONS).join().value())
          .isEqualTo(RedisReply.NIL);
      assertThat(leading.execute(command(call + " long"), OPTIONS).join().value())
          .isEqualTo(RedisReply.OK);
    }
    assertThat(asked).hasSize(2).containsOnly("whole http-listing");
  }
}
