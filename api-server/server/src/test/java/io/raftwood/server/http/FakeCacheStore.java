package io.raftwood.server.http;

import io.raftwood.bytes.Bytes;
import io.raftwood.cache.machine.CacheActivity;
import io.raftwood.cache.machine.CacheMachine;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.slot.RoutingKey;
import io.raftwood.storage.StorageBatch;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The real machine on a tablet in memory, without Raft; can be told to fail. Thread-safe. */
final class FakeCacheStore implements GroupClient {
  private final CacheMachine machine = new CacheMachine(new CacheActivity(10));
  private final InMemoryTablet tablet = new InMemoryTablet("cache-0-e1");
  volatile boolean off;
  private Optional<RuntimeException> failure = Optional.empty();
  private List<String> lagging = List.of();
  private long clockMillis = 1_700_000_000_000L;
  private long index;

  /** From now on every request fails with {@code exception}. */
  synchronized void failWith(RuntimeException exception) {
    failure = Optional.of(exception);
  }

  /** From now on these nodes' copies are not up to date. */
  synchronized void lag(String... nodes) {
    lagging = List.of(nodes);
  }

  /** Replicated time goes on. */
  synchronized void passTime(long millis) {
    clockMillis += millis;
  }

  /** The nodes named last. */
  synchronized List<String> lagging() {
    return lagging;
  }

  @Override
  public synchronized CompletableFuture<Replicated<Bytes>> write(
      RoutingKey key, int family, Bytes command, RequestOptions options) {
    return response(() -> apply(command), options);
  }

  @Override
  public synchronized CompletableFuture<Replicated<Bytes>> read(
      RoutingKey key, Query query, RequestOptions options) {
    return response(
        () -> machine.query(new QueryContext(tablet, clockMillis), query.payload()), options);
  }

  private Bytes apply(Bytes encoded) {
    StorageBatch batch = tablet.newBatch();
    index++;
    Bytes result = machine.apply(new ApplyContext(batch, index, clockMillis), encoded);
    tablet.commit(batch);
    return result;
  }

  private CompletableFuture<Replicated<Bytes>> response(
      Supplier<Bytes> result, RequestOptions options) {
    CompletableFuture<Replicated<Bytes>> future = new CompletableFuture<>();
    Optional<RuntimeException> failed = failure;
    if (failed.isPresent()) {
      options.executor().execute(() -> future.completeExceptionally(failed.get()));
    } else {
      Replicated<Bytes> response = new Replicated<>(result.get(), index, false);
      options.executor().execute(() -> future.complete(response));
    }
    return future;
  }
}
