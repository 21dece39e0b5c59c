package io.raftwood.redis.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.slot.RoutingKey;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The heap that a write takes while it waits for its group. */
@Tag("compute")
class WriteInFlightTest implements GroupClient {
  private static final int BYTES = 30 << 20;

  private final CompletableFuture<Replicated<Bytes>> pending = new CompletableFuture<>();
  private final ReplicatedRedisStore store =
      new ReplicatedRedisStore(this, new InMemoryRedis(), database -> false);

  @ParameterizedTest
  @CsvSource({"set k, false", "eval return 1 k, false", "set k, true"})
  void theStoreRetainsNoEncodedCopy(String call, boolean inTransaction) {
    List<Bytes> arguments =
        Stream.concat(
                Stream.of(call.split(" ")).map(Bytes::utf8), Stream.of(Bytes.wrap(new byte[BYTES])))
            .toList();
    RedisCommand write = CommandTable.parse(arguments).orElseThrow();
    RedisCommand command = inTransaction ? new RedisTransaction(Map.of(), List.of(write)) : write;
    long before = liveBytes();

    assertThat(store.execute(command, TestOptions.INLINE)).isNotDone();

    assertThat(liveBytes() - before).isLessThan(BYTES / 2);
  }

  private static long liveBytes() {
    MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
    long least = Long.MAX_VALUE;
    // The serial collector compacts completely only every fourth time.
    for (int i = 0; i < 4; i++) {
      memory.gc();
      least = Math.min(least, memory.getHeapMemoryUsage().getUsed());
    }
    return least;
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> write(
      RoutingKey key, int family, Bytes command, RequestOptions options) {
    return pending;
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> read(
      RoutingKey key, Query query, RequestOptions options) {
    throw new AssertionError("nobody reads");
  }
}
