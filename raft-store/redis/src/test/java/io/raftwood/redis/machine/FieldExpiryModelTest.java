package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.storage.Keyspace;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Random commands on one hash against a map, while time passes and the purge lags behind. */
class FieldExpiryModelTest {
  private static final long NEVER = -1;

  private final InMemoryRedis redis = new InMemoryRedis();
  private final HashCalls store = new HashCalls(redis);
  private final Random random = new Random(Long.getLong("raftwood.seed", 20261231));
  private final Map<String, Long> expiries = new LinkedHashMap<>();

  /** The last size needs several parts in the index of expiries. */
  @ParameterizedTest
  @CsvSource({"3, 8", "20, 40", "500, 3000"})
  void readsShowExactlyTheLiveFields(int fields, int lifetimeMax) {
    for (int step = 0; step < 3000; step++) {
      change("f" + random.nextInt(fields), redis.clockMillis() + 1 + random.nextInt(lifetimeMax));
      redis.pass(random.nextInt(2));
      expiries.values().removeIf(expiry -> expiry != NEVER && expiry <= redis.clockMillis());
      assertThat(store.call("hlen h")).isEqualTo("" + expiries.size());
      if (step % fields == 0) {
        assertEqual(store);
      }
    }
    assertEqual(store.restored());
    store.call("copy h other");
    store.call("rename other h");
    assertEqual(store);

    expiries.forEach((field, expiry) -> store.call("hpexpire h 1 nx fields 1 " + field));
    for (int tenth = 0; tenth < 10; tenth++) {
      redis.pass(lifetimeMax / 10 + 1);
      store.purge(10_000);
    }
    assertThat(store.rows(Keyspace.ELEMENT)).isEmpty();
    assertThat(store.rows(Keyspace.EXPIRY)).isEmpty();
    assertThat(new RecordArchive().count(redis.tablet())).isZero();
  }

  private void change(String field, long at) {
    switch (random.nextInt(14)) {
      case 0 ->
          assertThat(store.call("hset h " + field + " 1"))
              .isEqualTo(expiries.put(field, NEVER) == null ? "1" : "0");
      case 1 ->
          assertThat(store.call("hdel h " + field))
              .isEqualTo(expiries.remove(field) == null ? "0" : "1");
      case 2 ->
          assertThat(store.call("hincrby h " + field + " 1").equals("1"))
              .isEqualTo(expiries.putIfAbsent(field, NEVER) == null);
      case 3 ->
          assertThat(store.call("hpersist h fields 1 " + field).equals("-2"))
              .isEqualTo(expiries.replace(field, NEVER) == null);
      case 4, 5 ->
          assertThat(store.call("hpexpireat h " + at + " fields 1 " + field))
              .isEqualTo(expiries.replace(field, at) == null ? "-2" : "1");
      case 6 -> store.purge(1 + random.nextInt(2));
      default -> {
        store.call("hsetex h pxat " + at + " fields 1 " + field + " 1");
        expiries.put(field, at);
      }
    }
  }

  private void assertEqual(HashCalls actual) {
    String fields = String.join(" ", expiries.keySet());
    assertThat(actual.call("hkeys h")).isEqualTo(fields);
    assertThat(actual.call("exists h")).isEqualTo(expiries.isEmpty() ? "0" : "1");
    if (!expiries.isEmpty()) {
      assertThat(actual.call("hpexpiretime h fields " + expiries.size() + " " + fields))
          .isEqualTo(
              expiries.values().stream().map(String::valueOf).collect(Collectors.joining(" ")));
      assertThat(actual.call("hrandfield h -2").split(" ")).isSubsetOf(expiries.keySet());
    }
  }
}
