package io.raftwood.redis.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryEvents;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.RedisTransaction.Watched;
import io.raftwood.redis.store.MissingKeys.Watch;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class MissingKeysTest {
  private final InMemoryRedis redis = new InMemoryRedis();
  private final BlockingQueue<Runnable> rounds = new LinkedBlockingQueue<>();
  private final MissingKeys keys = redis.newMissingKeys(rounds::add);
  private final RequestOptions options =
      RequestOptions.linearizable(Deadline.after(Duration.ofMinutes(1)), Runnable::run);

  @Test
  void aWatchOutlastsTheEventsThatReplicasKeep() throws InterruptedException {
    Watch quiet = watch("quiet");
    Watch early = watch("job");
    redis.call("SET", "job", "1");
    redis.call("DEL", "job");
    Watch late = watch("job");
    for (int round = 0; round < 2; round++) {
      writeOtherKeys(InMemoryEvents.HISTORY_EVENTS * 3 / 4);
      rounds.take().run();
    }
    assertThat(List.of(quiet, early, late)).map(this::existed).containsExactly(false, true, false);
  }

  @Test
  void lostEventsCountAsAChange() {
    Watch watch = watch("job");
    writeOtherKeys(InMemoryEvents.HISTORY_EVENTS + 1);
    assertThat(existed(watch)).isTrue();
  }

  @Test
  void aKeyThatExpiresCountsOnlyIfItWasCreatedSince() {
    redis.call("SET", "job", "1", "PX", "10");
    redis.pass(20);
    Watch watch = watch("job");
    redis.call("DEL", "job");
    assertThat(existed(watch)).isFalse();
    redis.call("SET", "job", "1", "PX", "10");
    redis.pass(20);
    assertThat(existed(watch)).isTrue();
  }

  private Watch watch(String name) {
    Watched key = new Watched(0, Bytes.utf8(name));
    return keys.watch(key, keys.now(List.of(key), options).join().get(key));
  }

  private boolean existed(Watch watch) {
    return keys.mayHaveExisted(List.of(watch), options).join();
  }

  private void writeOtherKeys(int count) {
    for (int i = 0; i < count; i++) {
      redis.call("INCR", "other");
    }
  }
}
