package io.raftwood.redis.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvQueryCodec;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Family;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.codec.DatabaseCodec;
import io.raftwood.redis.machine.RedisMachine;
import io.raftwood.redis.syntax.RedisSyntax;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code SCAN} asks for names alone, unless some node could not read that query. */
class SlotScanTest {
  private final InMemoryRedis group = new InMemoryRedis();
  private final List<KvQuery.Scan> served = new ArrayList<>();
  private ReplicationException refusal = new LevelTooLowException("a scan of names");

  @Test
  void aStepHasTheSameReplyAtLevelNine() {
    for (int i = 0; i < 300; i++) {
      group.call("set", "k" + i, "v");
    }
    RedisReply reply = stepAt(10);
    assertThat(served).isNotEmpty().allMatch(KvQuery.Scan::namesOnly);
    served.clear();
    assertThat(stepAt(9)).isEqualTo(reply);
    assertThat(served).isNotEmpty().noneMatch(KvQuery.Scan::namesOnly);
  }

  @Test
  void aNodeThatDoesNotKnowTheLevelYetServesAStep() {
    group.call("set", "k", "v");
    refusal = new GroupUnavailableException("this node has just started");
    assertThat(stepAt(9)).isEqualTo(stepAt(10));
  }

  @Test
  void aScanOfNamesNeedsLevelTenInOtherDatabasesToo() {
    KvQuery names =
        new KvQuery.Scan(
            Bytes.EMPTY, Bytes.EMPTY, Optional.empty(), 1, false, Optional.empty(), true);
    Bytes wrapped = DatabaseCodec.wrap(3, Family.KV.id(), KvQueryCodec.encode(names));
    assertThat(new RedisMachine().queryLevel(wrapped)).isEqualTo(10);
  }

  private RedisReply stepAt(int level) {
    InvocationHandler gate =
        (_, method, arguments) -> {
          if (method.getName().equals("query") && arguments[1] instanceof KvQuery.Scan scan) {
            if (KvQueryCodec.level(KvQueryCodec.encode(scan)) > level) {
              return CompletableFuture.failedFuture(refusal);
            }
            served.add(scan);
          }
          return method.invoke(group, arguments);
        };
    KvGroups groups =
        (KvGroups)
            Proxy.newProxyInstance(
                KvGroups.class.getClassLoader(), new Class<?>[] {KvGroups.class}, gate);
    List<Bytes> call = Stream.of("scan", "0", "count", "50").map(Bytes::utf8).toList();
    RedisListing.Scan scan = (RedisListing.Scan) RedisSyntax.read(call).orElseThrow();
    RequestOptions options =
        RequestOptions.linearizable(Deadline.after(Duration.ofMinutes(1)), Runnable::run);
    return new SlotScan(group, groups, scan, options, _ -> {}).step().join().value();
  }
}
