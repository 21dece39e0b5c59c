package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvStats;
import io.raftwood.kv.RecordId;
import io.raftwood.redis.Expiry;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.RedisWrite;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The machine against a plain map, while time passes and keys are written, deleted and purged as by
 * HTTP, too.
 */
@Tag("compute")
class RedisModelTest {
  private static final long SEED = 35;
  private static final int STEPS = 60_000;

  private final SplittableRandom random = new SplittableRandom(SEED);
  private final RandomCalls calls = new RandomCalls(random, RandomCalls.OF_KEYS);
  private final InMemoryRedis store = new InMemoryRedis();
  private final PlainRedis model = new PlainRedis();
  private final Map<String, Integer> seen = new HashMap<>();

  @Test
  void agreesWithAPlainMap() {
    for (int step = 0; step < STEPS; step++) {
      store.pass(random.nextInt(3) == 0 ? random.nextInt(40) : 0);
      model.now = store.clockMillis();
      switch (random.nextInt(20)) {
        case 0 -> put();
        case 1 -> store.apply(new KvCommand.PurgeExpired(1 + random.nextInt(3)));
        case 2 -> expireSoon(step);
        default -> call(step, calls.next());
      }
      if (step % 100 == 0) {
        compareRecords("step " + step);
      }
    }
    assertThat(seen).as("commands that did not only fail").hasSizeGreaterThanOrEqualTo(18);
  }

  private void put() {
    Bytes key = Bytes.utf8("k" + random.nextInt(4));
    store.apply(new KvCommand.Put(RecordId.key(key), Bytes.utf8("5"), 0, 0));
    model.set(
        new RedisWrite.Set(
            key,
            Bytes.utf8("5"),
            Expiry.NEVER,
            RedisWrite.When.ALWAYS,
            RedisWrite.SetReply.STATUS));
  }

  /** Random times are far away. */
  private void expireSoon(int step) {
    String millis = Integer.toString(1 + random.nextInt(200));
    String key = "k" + random.nextInt(4);
    List<String> call =
        random.nextBoolean()
            ? List.of("pexpire", key, millis)
            : List.of("psetex", key, millis, "1");
    call(step, call.stream().map(Bytes::utf8).toList());
  }

  private void call(int step, List<Bytes> arguments) {
    Optional<RedisCommand> command = command(arguments);
    RedisReply reply = store.call(arguments);
    if (command.isEmpty()) {
      assertThat(reply).isInstanceOf(RedisReply.Error.class);
      return;
    }
    Optional<RedisReply> expected = expected(command.get());
    expected.ifPresent(known ->
        assertThat(reply).as("seed %d step %d %s", SEED, step, arguments).isEqualTo(known));
    if (!(reply instanceof RedisReply.Error)) {
      seen.merge(command.get().getClass().getSimpleName(), 1, Integer::sum);
    }
  }

  private static Optional<RedisCommand> command(List<Bytes> arguments) {
    try {
      return CommandTable.parse(arguments);
    } catch (RedisSyntaxException e) {
      return Optional.empty();
    }
  }

  private Optional<RedisReply> expected(RedisCommand command) {
    if (command instanceof RedisWrite write) {
      return Optional.of(write.dispatch(model));
    }
    return command instanceof RedisRead read ? Optional.of(read.dispatch(model)) : Optional.empty();
  }

  /** As HTTP sees them: value, version, time left, and their number and size. */
  private void compareRecords(String when) {
    model.entries.forEach((key, entry) -> {
      KvResult found = store.query(new KvQuery.Get(RecordId.key(key)));
      boolean live = model.live(key).isPresent();
      KvResult record = found instanceof KvResult.Expiring timed ? timed.record() : found;
      assertThat(record instanceof KvResult.Found).as(when).isEqualTo(live);
      if (record instanceof KvResult.Found there) {
        assertThat(there.value()).as(when).isEqualTo(entry.value());
        assertThat(there.version()).as(when).isEqualTo(entry.version());
      }
    });
    store.apply(new KvCommand.PurgeExpired(100));
    model.entries.keySet().removeIf(key -> model.live(key).isEmpty());
    KvStats keys = ((KvResult.Totals) store.query(new KvQuery.CountAll())).keys();
    assertThat(keys.count()).as(when).isEqualTo(model.entries.size());
    assertThat(keys.size())
        .as(when)
        .isEqualTo(
            model.entries.entrySet().stream()
                .mapToLong(one -> one.getKey().length() + one.getValue().value().length())
                .sum());
  }
}
