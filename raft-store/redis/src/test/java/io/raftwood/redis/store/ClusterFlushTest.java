package io.raftwood.redis.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.ChangeRing;
import io.raftwood.fixtures.InMemoryShards;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.redis.FlushCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.slot.RoutingKey;
import io.raftwood.slot.SlotRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A flush of two groups, of which the first has the key "a" and the second "zz". */
class ClusterFlushTest {
  private final InMemoryShards groups = new InMemoryShards(SlotRule.WHOLE_NAME);
  private final List<Integer> written = new ArrayList<>();
  private IntConsumer beforeWrite = slot -> {};

  private final GroupClient client =
      new GroupClient() {
        @Override
        public CompletableFuture<Replicated<Bytes>> write(
            RoutingKey key, int family, Bytes command, RequestOptions options) {
          int slot = key.placement(SlotRule.WHOLE_NAME);
          written.add(slot);
          beforeWrite.accept(slot);
          return groups.write(key, family, command, options);
        }

        @Override
        public CompletableFuture<Replicated<Bytes>> read(
            RoutingKey key, Query query, RequestOptions options) {
          return groups.read(key, query, options);
        }
      };

  @BeforeEach
  void split() {
    groups.call(0, "mset", "a", "1", "zz", "1");
    groups.split(512);
  }

  private CompletableFuture<ClusterFlush.Outcome> flush() {
    return new ClusterFlush(client, groups, new FlushCommand(DatabaseSet.of(0), true))
        .run(TestOptions.INLINE);
  }

  /** Either group's names would fit the budget of events, but not those of both. */
  @Test
  void groupsShareTheBudgetOfEvents() {
    for (int i = 0, left = 220; left > 0; i++) {
      String name = (char) ('a' + i % 26) + "n".repeat(60_000 + i);
      if (SlotRule.WHOLE_NAME.slotOf(Bytes.utf8(name)) / 512 == left % 2) {
        groups.call(0, "set", name, "v");
        left--;
      }
    }
    ChangeRing events = groups.eventsOf("data-1");
    ChangePosition before = events.end();

    assertThat(flush().join().reply()).isEqualTo(RedisReply.OK);

    assertThat(events.walk(before)).get().matches(it -> it.next() && it.change().isFlushMarker());
    assertThat(groups.call(0, "dbsize")).isEqualTo(new RedisReply.Number(0));
  }

  @Test
  void oneMarkedGroupKeepsAllFromFlushing() {
    groups.put(RecordId.key(Bytes.utf8("zz")));

    assertThat(flush().join().reply()).isEqualTo(RedisErrors.flushRefusal(0));
    assertThat(written).isEmpty();
  }

  @Test
  void aMarkThatComesMeanwhileIsReportedAsAPartialFlush() {
    beforeWrite = slot -> groups.put(RecordId.key(Bytes.utf8("zz")));

    ClusterFlush.Outcome outcome = flush().join();

    assertThat(outcome.reply())
        .isEqualTo(RedisErrors.partialFlush(RedisErrors.flushRefusal(0).message()));
    assertThat(outcome.indexes()).containsOnlyKeys("data-0");
  }

  @Test
  void afterSplitsOnlyTheRemainingSlotsAreFlushed() {
    beforeWrite =
        slot -> {
          if (written.size() == 2) {
            groups.split(50);
            groups.split(700);
          }
        };

    assertThat(flush().join().reply()).isEqualTo(RedisReply.OK);
    assertThat(written).containsExactly(0, 512, 512, 700);
    assertThat(groups.call(0, "dbsize")).isEqualTo(new RedisReply.Number(0));
  }

  @Test
  void anUnknownOutcomeIsNeitherRepeatedNorHiddenByASplit() {
    beforeWrite =
        slot -> {
          if (slot > 0) {
            throw new OutcomeUnknownException("no reply");
          }
          groups.split(50);
        };

    assertThat(flush())
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(OutcomeUnknownException.class);
    assertThat(written).containsExactly(0, 512);
  }
}
