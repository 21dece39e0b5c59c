package io.raftwood.watch;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.ChangeRing;
import io.raftwood.change.ChangeTarget;
import io.raftwood.change.EventName;
import io.raftwood.change.KeyEvent;
import io.raftwood.change.Message;
import io.raftwood.change.PendingChanges;
import io.raftwood.change.SharedBudget;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.fixtures.Formations;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerException;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.Query;
import io.raftwood.raft.apply.ChangeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Nodes 1 to 4; the first three have a replica of the one group. */
final class FakeNodes implements PeerTransport, AutoCloseable {
  static final String GROUP = "data-0";
  private static final int NODES = 4;

  final Map<Integer, FakeReplica> replicas = new ConcurrentHashMap<>();

  /** Nodes that do not answer. */
  final Set<Integer> down = ConcurrentHashMap.newKeySet();

  private final List<NodeChanges> feeds = new ArrayList<>();

  FakeNodes() {
    this(() -> new ChangeRing(() -> 64 << 10));
  }

  /** Each replica keeps its events in one of {@code rings}. */
  FakeNodes(Supplier<ChangeRing> rings) {
    IntStream.rangeClosed(1, 3).forEach(node -> replicas.put(node, new FakeReplica(rings.get())));
  }

  /** A replica without Raft: keys are put by the test. */
  static final class FakeReplica implements ChangeSource {
    private final ChangeRing ring = new ChangeRing(() -> 64 << 10);
    final ChangeRing events;
    private final PendingChanges pending = new PendingChanges();
    private long revision;

    FakeReplica(ChangeRing events) {
      this.events = events;
      ring.restart(ChangePosition.behind(0));
      events.restart(ChangePosition.behind(0));
    }

    void put(String... keys) {
      report(keys);
      show();
    }

    void putIn(int database, String key) {
      pending.recordKeysOf(1 << database);
      pending.begin(++revision, revision);
      ChangeTarget subject = new ChangeTarget(ChangeKind.KEY, Bytes.EMPTY, Bytes.utf8(key));
      pending.inDatabase(database).put(subject, revision, 0, Bytes.utf8("value"));
      show();
    }

    private void report(String... keys) {
      for (String key : keys) {
        revision++;
        pending.begin(revision, revision);
        ChangeTarget subject = new ChangeTarget(ChangeKind.KEY, Bytes.EMPTY, Bytes.utf8(key));
        pending.put(subject, revision, 0, Bytes.utf8("value"));
        pending.event(EventName.SET, KeyEvent.STRING, Bytes.utf8(key));
      }
    }

    void publish(String payload) {
      pending.begin(++revision, revision);
      pending.message(Message.Scope.PLAIN, 0, Bytes.utf8("channel"), Bytes.utf8(payload));
      show();
    }

    private void show() {
      ring.add(pending, revision);
      events.addEvents(pending, revision);
      pending.clear();
    }

    /** Puts the keys as one transaction. */
    void transact(String... keys) {
      report(keys);
      pending.join(0);
      show();
    }

    /** A snapshot of that revision has come. */
    void install(long installed) {
      revision = installed;
      ring.restart(ChangePosition.behind(installed));
      events.restart(ChangePosition.behind(installed));
    }

    @Override
    public ChangeRing changes() {
      return ring;
    }

    @Override
    public CompletableFuture<Moment> queryMoment(Query query) {
      return CompletableFuture.completedFuture(new Moment(query.payload(), revision, 0));
    }
  }

  /** All three replicas apply the same. */
  void put(String... keys) {
    replicas.values().forEach(replica -> replica.put(keys));
  }

  static ClusterMap map() {
    List<NodeRecord> nodes = IntStream.rangeClosed(1, NODES).mapToObj(Formations::node).toList();
    return new ClusterMap(
        "c".repeat(32),
        1,
        nodes,
        List.of(
            new GroupRecord(ClusterMap.META_GROUP, 0, 0, List.of("n1", "n2", "n3"), List.of()),
            new GroupRecord(GROUP, 0, 1024, List.of("n1", "n2", "n3"), List.of())));
  }

  /** What {@code node} shows. */
  NodeChanges feed(int node) {
    NodeChanges feed =
        new NodeChanges(
            ChangeHosts.asWanted("n" + node),
            () -> Optional.of(map()),
            replicasOf(node),
            this,
            1 << 20);
    feeds.add(feed);
    return feed;
  }

  /** The events that {@code node} shows. */
  EventFeed events(int node) {
    NodeChanges feed =
        NodeChanges.ofEvents(
            ChangeHosts.asWanted("n" + node),
            () -> Optional.of(map()),
            eventsOf(node),
            this,
            new SharedBudget(() -> 1 << 20));
    feeds.add(feed);
    return EventFeed.of(feed);
  }

  private Function<String, Optional<ChangeSource>> eventsOf(int node) {
    return group ->
        replicasOf(node).apply(group).map(one -> one.showing(replicas.get(node).events));
  }

  private Function<String, Optional<ChangeSource>> replicasOf(int node) {
    return group ->
        Optional.<ChangeSource>ofNullable(replicas.get(node)).filter(any -> group.equals(GROUP));
  }

  @Override
  public CompletableFuture<Bytes> call(
      NodeAddress address, PeerMessageKind kind, Bytes request, Duration timeout) {
    int node =
        IntStream.rangeClosed(1, NODES)
            .filter(number -> Formations.node(number).raft().equals(address))
            .findFirst()
            .orElseThrow();
    return down.contains(node)
        ? CompletableFuture.failedFuture(new PeerException("down", false))
        : new ChangeService(
                kind == PeerMessageKind.EVENTS ? eventsOf(node) : replicasOf(node), Runnable::run)
            .serve(request);
  }

  @Override
  public void close() {
    feeds.forEach(NodeChanges::close);
  }
}
