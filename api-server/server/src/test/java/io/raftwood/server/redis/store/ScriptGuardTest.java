package io.raftwood.server.redis.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.redis.LimitErrors;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.store.ReplicatedRedisStore;
import io.raftwood.redis.store.StorePolicy;
import io.raftwood.redis.syntax.LockScript;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scripts that have hit a limit. */
class ScriptGuardTest {

  @Test
  @Tag("compute")
  void aCallThatHitALimitPausesForASecond() {
    AtomicLong nanos = new AtomicLong();
    PrometheusRegistry registry = new PrometheusRegistry();
    ScriptGuard guard = new ScriptGuard(new InMemoryRedis(), nanos::get, registry);
    String script = "while ARGV[1] do end return 1";

    assertThat(call(guard, "eval", script, "0", "loop")).isEqualTo(LimitErrors.SCRIPT_STEPS);
    assertThat(call(guard, "evalsha", LockScript.digest(Bytes.utf8(script)), "0", "loop"))
        .isInstanceOfSatisfying(
            RedisReply.Error.class, error -> assertThat(error.code()).isEqualTo("TRYAGAIN"));
    assertThat(call(guard, "eval", "return 1", "0")).isEqualTo(new RedisReply.Number(1));
    assertThat(call(guard, "eval", script, "0")).isEqualTo(new RedisReply.Number(1));
    nanos.set(1_000_000_000);
    assertThat(call(guard, "eval", script, "0", "loop")).isEqualTo(LimitErrors.SCRIPT_STEPS);
    assertThat(((CounterSnapshot) registry.scrape().get(0)).getDataPoints())
        .filteredOn(point -> point.getValue() == 2)
        .extracting(point -> point.getLabels().get("limit"))
        .containsExactly("steps");
  }

  @Test
  void aScriptInATransactionPausesAndIsPaused() {
    ScriptGuard guard = withLittleWork(new PrometheusRegistry());
    assertThat(multi(guard, "return 1", "while 1 do end")).contains("limit of steps");
    assertThat(multi(guard, "redis.call('set', 'k', 1)", "while 1 do end")).contains("TRYAGAIN");
    assertThat(call(guard, "eval", "while 1 do end", "0").toString()).contains("TRYAGAIN");
    assertThat(call(guard, "eval", "return 1", "0")).isEqualTo(new RedisReply.Number(1));
    assertThat(call(guard, "eval", "return redis.call('get', 'k')", "0")).isEqualTo(RedisReply.NIL);
  }

  @Test
  void aTransactionOverItsSharedLimitPausesButNotItsParts() {
    PrometheusRegistry registry = new PrometheusRegistry();
    ScriptGuard guard = withLittleWork(registry);
    String[] scripts = Collections.nCopies(20, "for i = 1, 10000 do end").toArray(String[]::new);
    assertThat(multi(guard, scripts)).contains("exceeds the work limit");
    assertThat(multi(guard, scripts)).contains("TRYAGAIN");
    assertThat(multi(guard, scripts[0])).doesNotContain("Error");
    assertThat(((CounterSnapshot) registry.scrape().get(0)).getDataPoints())
        .filteredOn(point -> point.getValue() == 1)
        .extracting(point -> point.getLabels().get("limit"))
        .containsExactly("size");
  }

  private static ScriptGuard withLittleWork(PrometheusRegistry registry) {
    InMemoryRedis redis = new InMemoryRedis();
    StorePolicy policy = new StorePolicy(any -> true, false, 1 << 20, () -> true);
    return new ScriptGuard(new ReplicatedRedisStore(redis, redis, policy), () -> 0, registry);
  }

  private static String multi(ScriptGuard guard, String... scripts) {
    List<RedisCommand> calls = Stream.of(scripts).map(text -> parse("eval", text, "0")).toList();
    return guard
        .execute(new RedisTransaction(Map.of(), calls), TestOptions.INLINE)
        .join()
        .value()
        .toString();
  }

  private static RedisReply call(ScriptGuard guard, String... arguments) {
    return guard.execute(parse(arguments), TestOptions.INLINE).join().value();
  }

  private static RedisCommand parse(String... arguments) {
    return CommandTable.parse(Stream.of(arguments).map(Bytes::utf8).toList()).orElseThrow();
  }
}
