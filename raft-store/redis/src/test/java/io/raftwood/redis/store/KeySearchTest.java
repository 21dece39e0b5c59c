package io.raftwood.redis.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResult.Ranged;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.RedisReply;
import io.raftwood.slot.SlotRange;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeySearchTest {

  /** The names of millions of keys, each an object, are more than a node has memory for. */
  @Test
  void aSearchEndsBeforeItsReplyFillsTheMemory() {
    EndlessKeys keys = new EndlessKeys((shown, deadline) -> true);
    assertThat(search(keys, Duration.ofHours(1)))
        .isEqualTo(
            RedisReply.Error.of("the matching keys exceed the reply limit of 32 MiB: use SCAN"));
    assertThat(keys.shown).isBetween(250_000, 350_000);
  }

  @Test
  void aSearchThatUsesUpItsTimeIsNoOutage() {
    EndlessKeys slow = new EndlessKeys((shown, deadline) -> !deadline.await(() -> false));
    assertThat(search(slow, Duration.ofSeconds(3)))
        .isEqualTo(RedisReply.Error.of("KEYS takes longer than http.request-timeout: use SCAN"));
  }

  @Test
  void aGroupThatStopsRespondingIsAnOutage() {
    EndlessKeys lost = new EndlessKeys((shown, deadline) -> shown < 5000);
    assertThatThrownBy(() -> search(lost, Duration.ofHours(1)))
        .hasCauseInstanceOf(GroupUnavailableException.class);
  }

  private static RedisReply search(KvGroups keys, Duration timeout) {
    InMemoryRedis objects = new InMemoryRedis();
    RequestOptions options = TestOptions.INLINE.until(Deadline.after(timeout));
    return KeySearch.search(objects, keys, GlobPattern.ALL, options, bytes -> {}).join().value();
  }

  /** One group whose keys have no end. */
  private static final class EndlessKeys implements KvGroups {
    private final BiPredicate<Integer, Deadline> responds;
    int shown;

    EndlessKeys(BiPredicate<Integer, Deadline> responds) {
      this.responds = responds;
    }

    @Override
    public List<Group> groups() {
      return List.of(new Group("data-0", SlotRange.ALL, nodes()));
    }

    @Override
    public List<String> nodes() {
      return List.of("n1");
    }

    @Override
    public CompletableFuture<Replicated<KvResult>> query(
        String group, KvQuery query, RequestOptions options) {
      if (!responds.test(shown, options.deadline())) {
        return CompletableFuture.failedFuture(new GroupUnavailableException("no leader"));
      }
      List<Ranged> page =
          IntStream.range(shown, shown + KvLimits.PAGE_RECORDS_MAX)
              .mapToObj(i -> new Ranged(Bytes.utf8("%08d".formatted(i)), 1, 1, 0, Optional.empty()))
              .toList();
      shown += page.size();
      Optional<Bytes> last = Optional.of(page.getLast().name());
      return CompletableFuture.completedFuture(
          new Replicated<>(new KvResult.Range(page, last), 1, false));
    }

    @Override
    public CompletableFuture<Replicated<KvResult>> queryReplica(
        String node, String group, KvQuery query, RequestOptions options) {
      return query(group, query, options);
    }
  }
}
