package io.raftwood.server.http;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.SharedBudget;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.RecordId;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.Query;
import io.raftwood.watch.ChangeFeed;
import io.raftwood.watch.ChangeHosts;
import io.raftwood.watch.ChangeRead;
import io.raftwood.watch.NodeChanges;
import io.raftwood.watch.WatchedGroups;
import io.raftwood.watch.Watcher;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The changes of a {@link FakeKvStore} as the only node of a cluster shows them; can be told to
 * fail. Thread-safe.
 */
final class FakeChanges implements ChangeFeed, AutoCloseable {
  private static final String GROUP = "data-0";

  private final FakeKvStore store;
  private final NodeChanges real;
  private final NodeChanges events;
  private final AtomicInteger watchers = new AtomicInteger();

  /** What the cluster is called. */
  volatile String cluster = "c".repeat(32);

  /** Whether there is always something more to look at, though nothing that anybody wants. */
  volatile boolean endless;

  /** With what reads fail. */
  volatile Optional<RuntimeException> failure = Optional.empty();

  /** How many long values and pages of the state were read. */
  final AtomicInteger queries = new AtomicInteger();

  /** Runs once, behind the next query. */
  final AtomicReference<Runnable> whenQueried = new AtomicReference<>(() -> {});

  FakeChanges(FakeKvStore store) {
    this.store = store;
    NodeAddress address = new NodeAddress("127.0.0.1", 1);
    ClusterMap map =
        new ClusterMap(
            cluster,
            1,
            List.of(new NodeRecord("n1", address, address, "a".repeat(32), 0, 1)),
            List.of(new GroupRecord(GROUP, 0, 1024, List.of("n1"), List.of())));
    PeerTransport alone =
        (node, kind, request, timeout) -> {
          throw new AssertionError("there is no other node");
        };
    this.events =
        NodeChanges.ofEvents(
            ChangeHosts.asWanted("n1"),
            () -> Optional.of(map),
            group -> Optional.of(store.events()),
            alone,
            new SharedBudget(() -> 0));
    this.real =
        new NodeChanges(
            ChangeHosts.asWanted("n1"),
            () -> Optional.of(map),
            group -> Optional.of(store),
            alone,
            1 << 20);
  }

  /** The events of the same store. */
  ChangeFeed events() {
    return events;
  }

  /** Puts a key; returns its version. */
  long put(String key, Bytes value) {
    return put(RecordId.key(Bytes.utf8(key)), value);
  }

  /** Puts a record; returns its version. */
  long put(RecordId id, Bytes value) {
    return ((KvResult.Stored) execute(new KvCommand.Put(id, value, 0, 0))).version();
  }

  /** Deletes a key. */
  void delete(String key) {
    execute(new KvCommand.Delete(RecordId.key(Bytes.utf8(key)), 0));
  }

  private KvResult execute(KvCommand command) {
    return store.execute(command, TestServer.direct()).join().value();
  }

  /** How many watch. */
  int watchers() {
    return watchers.get();
  }

  @Override
  public String cluster() {
    return cluster;
  }

  @Override
  public Optional<WatchedGroups> map() {
    return real.map();
  }

  @Override
  public CompletableFuture<ChangePosition> end(String group) {
    return real.end(group);
  }

  @Override
  public CompletableFuture<Placed> query(String group, Query query) {
    CompletableFuture<Placed> response = real.query(group, query);
    queries.incrementAndGet();
    whenQueried.getAndSet(() -> {}).run();
    return response;
  }

  @Override
  public CompletableFuture<Boolean> hasChanged(
      String group, ChangeFilter filter, ChangePosition from, ChangePosition until) {
    return real.hasChanged(group, filter, from, until);
  }

  @Override
  public Watcher watch(ChangeFilter filter, Runnable wake) {
    watchers.incrementAndGet();
    Watcher watcher = real.watch(filter, wake);
    return new Watcher() {
      @Override
      public CompletableFuture<ChangeRead> read(String group, ChangePosition from, int bytesMax) {
        if (endless) {
          ChangePosition next = ChangePosition.behind(from.revision());
          return CompletableFuture.completedFuture(new ChangeRead.Page(List.of(), next, false));
        }
        return failure
            .map(CompletableFuture::<ChangeRead>failedFuture)
            .orElseGet(() -> watcher.read(group, from, bytesMax));
      }

      @Override
      public void close() {
        watchers.decrementAndGet();
        watcher.close();
      }
    };
  }

  @Override
  public void close() {
    real.close();
    events.close();
  }
}
