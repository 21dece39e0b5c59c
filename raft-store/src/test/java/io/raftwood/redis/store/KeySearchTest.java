package io.raftwood.redis.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResult.Ranged;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.SlotRange;
import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.RedisReply;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeySearchTest {

  /** The names of millions of keys, each an object, are more than a node has memory for. */
  @Test
  void aSearchEndsBeforeItsReplyFillsTheMemory() {
    EndlessKeys keys = new EndlessKeys();
    assertThat(
            KeySearch.search(
                    new InMemoryRedis(), keys, GlobPattern.ALL, TestOptions.INLINE, bytes -> {})
                .join()
                .value())
        .isEqualTo(
            RedisReply.Error.of("the matching keys exceed the reply limit of 32 MiB: use SCAN"));
    assertThat(keys.shown).isBetween(250_000, 350_000);
  }

  /** One group whose keys have no end. */
  private static final class EndlessKeys implements KvGroups {
    int shown;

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
      List<Ranged> page =
          IntStream.range(shown, shown + KvLimits.PAGE_RECORDS_MAX)
              .mapToObj(i -> new Ranged(Bytes.utf8("%08d".formatted(i)), 1, 1, 0, Optional.empty()))
              .toList();
      shown += page.size();
      Optional<Bytes> last = Optional.of(page.get(page.size() - 1).name());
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
