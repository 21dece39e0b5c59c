package io.raftwood.watch;

import io.raftwood.change.Change;
import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.ChangeRing;
import io.raftwood.change.ChangeScan;
import io.raftwood.change.SharedBudget;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.concurrent.Daemons;
import io.raftwood.concurrent.Ticks;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.Query;
import io.raftwood.raft.apply.ChangeSource;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.OverloadedException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link ChangeFeed} of a node: reads from the local replica's ring if that reaches back far
 * enough, else from other nodes.
 */
public final class NodeChanges implements ChangeFeed, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeChanges.class);
  private static final long LOOK_MILLIS = 500;

  /** Half a second of a busy group. */
  private static final long FAR_REVISIONS = 10_000;

  /** Pages in flight from other nodes; one can have a name of 2 MiB. */
  private static final int FETCHES_MAX = 16;

  private final RingKind kind;
  private final ChangeHosts hosts;
  private final Supplier<Optional<ClusterMap>> cluster;
  private final Function<String, Optional<ChangeSource>> replicas;
  private final RemoteChanges others;
  private final ScheduledThreadPoolExecutor thread;
  private final WatchNotifier waker;
  private final Mirrors mirrors;
  private final Refill refill;
  private final Semaphore fetches = new Semaphore(FETCHES_MAX);
  private final LongAdder read = new LongAdder();
  private final LongAdder fetched = new LongAdder();
  private volatile List<String> known = List.of();
  private volatile Runnable onWatch = () -> {};

  /**
   * Shows what {@code replicas} and other nodes have.
   *
   * @param cluster the newest cluster map
   * @param replicas those that run here, by the name of their group
   * @param bytes memory for changes: as much as all replicas have for theirs
   */
  public NodeChanges(
      ChangeHosts hosts,
      Supplier<Optional<ClusterMap>> cluster,
      Function<String, Optional<ChangeSource>> replicas,
      PeerTransport transport,
      long bytes) {
    this(
        RingKind.RECORDS,
        hosts,
        cluster,
        replicas,
        transport,
        mirrors -> new ChangeRing(() -> bytes / Math.max(1, mirrors.getAsInt())));
  }

  /**
   * Creates the feed of events.
   *
   * @param replicas with their rings of events
   * @param budget for the events of groups that have no replica here
   */
  public static NodeChanges ofEvents(
      ChangeHosts hosts,
      Supplier<Optional<ClusterMap>> cluster,
      Function<String, Optional<ChangeSource>> replicas,
      PeerTransport transport,
      SharedBudget budget) {
    NodeChanges events =
        new NodeChanges(
            RingKind.EVENTS, hosts, cluster, replicas, transport, any -> budget.newRing());
    var unused = Ticks.every(events.thread, LOOK_MILLIS, budget::trim);
    return events;
  }

  private NodeChanges(
      RingKind kind,
      ChangeHosts hosts,
      Supplier<Optional<ClusterMap>> cluster,
      Function<String, Optional<ChangeSource>> replicas,
      PeerTransport transport,
      Function<IntSupplier, ChangeRing> newMirrorRing) {
    this.kind = kind;
    this.hosts = hosts;
    this.cluster = cluster;
    this.replicas = replicas;
    // Discards tasks after shutdown: the apply thread still signals changes while the node stops.
    this.thread =
        new ScheduledThreadPoolExecutor(
            1, Daemons.named(kind.thread()), new ThreadPoolExecutor.DiscardPolicy());
    this.others = new RemoteChanges(kind, transport, this::addresses);
    this.mirrors = new Mirrors(others, count -> watched(newMirrorRing.apply(count)), thread);
    this.refill = new Refill(others);
    this.waker = new WatchNotifier(() -> rings(this::ring), thread, kind.pause());
    Ticks.every(thread, LOOK_MILLIS, this::look);
  }

  /** The first changes of a mirror need not wait for the next look. */
  private ChangeRing watched(ChangeRing ring) {
    ring.onChange(waker::changed);
    return ring;
  }

  /** Sets the task that runs before each reader begins. It must not block. */
  public void onWatch(Runnable task) {
    onWatch = task;
  }

  void noteReader() {
    onWatch.run();
  }

  /** Where watchers are woken. */
  ScheduledExecutorService thread() {
    return thread;
  }

  private List<NodeAddress> addresses(String group) {
    return cluster.get().stream()
        .flatMap(map -> hosts.toAsk(map, group).stream().flatMap(host -> map.node(host).stream()))
        .map(NodeRecord::raft)
        .toList();
  }

  /** Notifies watchers of new groups now, instead of at the next periodic check. */
  public void mapChanged() {
    thread.execute(this::look);
  }

  @Override
  public Optional<WatchedGroups> map() {
    return cluster.get().map(WatchedGroups::new);
  }

  private Map<String, ChangeRing> rings(Function<String, Optional<ChangeRing>> find) {
    Map<String, ChangeRing> rings = new HashMap<>();
    groups(kind.all())
        .forEach(group -> find.apply(group).ifPresent(ring -> rings.put(group, ring)));
    return rings;
  }

  private Optional<ChangeSource> replica(String group) {
    return replicas.apply(group).filter(here -> hosts.keepsUp(group));
  }

  /** The ring of the local replica, or else of a mirror. */
  Optional<ChangeRing> ring(String group) {
    return replica(group).map(ChangeSource::changes).or(() -> mirrors.find(group));
  }

  /** The periodic check for added and removed groups, which no change signals. */
  private void look() {
    try {
      lookAtGroups();
    } catch (RuntimeException e) {
      // An uncaught exception would cancel the periodic check.
      LOG.warn("changes of groups were not looked at", e);
    }
  }

  private void lookAtGroups() {
    if (kind == RingKind.RECORDS) {
      // Events are not refilled: old ones would evict other groups' new ones from the shared
      // budget.
      refill.look(rings(group -> replicas.apply(group).map(ChangeSource::changes)));
    }
    if (!waker.isWatched()) {
      mirrors.follow(List.of());
      return;
    }
    List<String> groups = groups(kind.all());
    mirrors.follow(groups.stream().filter(group -> replica(group).isEmpty()).toList());
    if (waker.wants(ChangeKind.OBJECT)) {
      groups.forEach(this::showInterest);
    }
    waker.round();
    if (!groups.equals(known)) {
      known = groups;
      waker.wakeAll();
    }
  }

  /** Asks every replica, and so the leader: it announces commits of events that are awaited. */
  private void showInterest(String group) {
    var unused = others.ask(new ChangeRequest.End(group), reply -> false);
  }

  @Override
  public String cluster() {
    return cluster.get().map(ClusterMap::clusterId).orElse("");
  }

  List<String> groups(ChangeFilter filter) {
    return map().map(groups -> groups.of(filter)).orElse(List.of());
  }

  @Override
  public CompletableFuture<ChangePosition> end(String group) {
    Optional<ChangeRing> ring = ring(group);
    return ring.isPresent()
        ? CompletableFuture.completedFuture(ring.get().end())
        : others
            .ask(new ChangeRequest.End(group), reply -> reply instanceof ChangeReply.Page)
            .thenApply(reply -> page(group, reply).next());
  }

  private static ChangeReply.Page page(String group, ChangeReply reply) {
    if (reply instanceof ChangeReply.Page page) {
      return page;
    }
    throw new GroupUnavailableException(group + ": no replica reports its position");
  }

  @Override
  public CompletableFuture<Placed> query(String group, Query query) {
    Optional<ChangeSource> replica = replica(group);
    if (replica.isEmpty()) {
      return others
          .ask(new ChangeRequest.Ask(group, query), reply -> reply instanceof ChangeReply.Served)
          .thenApply(reply -> (ChangeReply.Served) reply)
          .thenApply(replied -> new Placed(replied.result(), replied.place(), replied.slotEpoch()));
    }
    try {
      return replica
          .get()
          .queryMoment(query)
          .thenApply(found ->
              new Placed(
                  found.result(), ChangePosition.behind(found.revision()), found.slotEpoch()));
    } catch (GroupUnavailableException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public CompletableFuture<Boolean> hasChanged(
      String group, ChangeFilter filter, ChangePosition from, ChangePosition until) {
    if (from.compareTo(until) >= 0) {
      return CompletableFuture.completedFuture(false);
    }
    Optional<ChangeScan> walk =
        ring(group)
            .filter(here -> here.end().compareTo(until) >= 0)
            .flatMap(here -> here.walk(from));
    if (walk.isPresent()) {
      return CompletableFuture.completedFuture(ChangePages.any(walk.get(), filter, until));
    }
    if (isOrigin(group, from)
        && !others.any(group)
        && ring(group).filter(here -> here.walk(from).isEmpty()).isPresent()) {
      return CompletableFuture.completedFuture(true);
    }
    return others
        .ask(new ChangeRequest.Read(group, from, filter, 0), reply -> passes(reply, from))
        .thenCompose(reply -> {
          if (reply instanceof ChangeReply.TooOld && isOrigin(group, from)) {
            return CompletableFuture.completedFuture(true);
          }
          if (!passes(reply, from)) {
            throw unavailable(group, from);
          }
          ChangeReply.Page page = (ChangeReply.Page) reply;
          return page.changes().before(until).encoded().isEmpty()
              ? hasChanged(group, filter, page.next(), until)
              : CompletableFuture.completedFuture(true);
        });
  }

  /** The local ring's reply to {@code read} if it has news, else that of the other nodes. */
  CompletableFuture<ChangeReply> pageFor(ChangeRequest.Read read) {
    ChangeReply own =
        ring(read.group())
            .map(here -> ChangeService.page(here, read))
            .orElseGet(ChangeReply.NotHere::new);
    return passes(own, read.from())
        ? CompletableFuture.completedFuture(own)
        : others.ask(read, reply -> passes(reply, read.from())).exceptionally(silence -> own);
  }

  private boolean isOrigin(String group, ChangePosition place) {
    return map()
        .flatMap(groups -> groups.originOf(group))
        .filter(origin -> origin.place().equals(place))
        .isPresent();
  }

  private static boolean passes(ChangeReply reply, ChangePosition place) {
    return reply instanceof ChangeReply.Page page && page.next().compareTo(place) > 0;
  }

  private static GroupUnavailableException unavailable(String group, ChangePosition from) {
    return new GroupUnavailableException(
        group + ": no reachable node has the changes from " + from);
  }

  @Override
  public Watcher watch(ChangeFilter filter, Runnable wake) {
    noteReader();
    boolean first = !waker.isWatched();
    if (first) {
      known = groups(kind.all());
    }
    Subscription subscription = new Subscription(filter, wake);
    waker.add(subscription);
    if (first) {
      thread.execute(this::look);
    }
    return new Watcher() {
      @Override
      public CompletableFuture<ChangeRead> read(String group, ChangePosition from, int bytesMax) {
        return NodeChanges.this.read(subscription, group, from, bytesMax);
      }

      @Override
      public void close() {
        waker.remove(subscription);
      }
    };
  }

  private CompletableFuture<ChangeRead> read(
      Subscription subscription, String group, ChangePosition from, int bytesMax) {
    if (map().filter(groups -> groups.isOver(group)).isPresent()) {
      return gone(ChangeRead.Reason.OTHER_EPOCH);
    }
    Optional<ChangeRing> ring = ring(group).filter(here -> !isFarBehind(here, from));
    Optional<ChangeScan> walk =
        ring.flatMap(here ->
            here.walk(
                subscription.skip(group, from, waker.noted(group, here)), subscription.filter()));
    if (walk.isPresent()) {
      return CompletableFuture.completedFuture(take(subscription, group, walk.get(), bytesMax));
    }
    if (ring.isPresent() && !others.any(group)) {
      return gone(ChangeRead.Reason.TOO_OLD);
    }
    return fetch(
        subscription,
        new ChangeRequest.Read(group, from, subscription.filter(), bytesMax),
        ring.isPresent());
  }

  /** A replica that has just come here may take long to catch up: others have what is new. */
  private static boolean isFarBehind(ChangeRing ring, ChangePosition place) {
    return place.revision() - ring.end().revision() > FAR_REVISIONS;
  }

  private static CompletableFuture<ChangeRead> gone(ChangeRead.Reason reason) {
    return CompletableFuture.completedFuture(new ChangeRead.Gone(reason));
  }

  private ChangeRead take(Subscription subscription, String group, ChangeScan walk, int bytesMax) {
    List<Change> changes = new ArrayList<>();
    ChangePages.End end =
        ChangePages.take(
            walk,
            subscription.filter(),
            bytesMax,
            (found, more) -> changes.add(found.change(more)));
    read.add(changes.size());
    return new ChangeRead.Page(
        changes, end.next(), end.last() && subscription.sleeps(group, end.next()));
  }

  /**
   * Fetches changes from other nodes.
   *
   * @param hasRing whether this node has newer changes; then only other nodes can have these
   */
  private CompletableFuture<ChangeRead> fetch(
      Subscription subscription, ChangeRequest.Read question, boolean hasRing) {
    if (!fetches.tryAcquire()) {
      return CompletableFuture.failedFuture(
          new OverloadedException("too many watchers wait for changes from other nodes"));
    }
    return others
        .ask(question, reply -> passes(reply, question.from()))
        .whenComplete((reply, failure) -> fetches.release())
        .thenApply(reply -> fetched(subscription, question, hasRing, reply));
  }

  private ChangeRead fetched(
      Subscription subscription, ChangeRequest.Read question, boolean hasRing, ChangeReply reply) {
    if (reply instanceof ChangeReply.TooOld) {
      return new ChangeRead.Gone(ChangeRead.Reason.TOO_OLD);
    }
    ChangeReply.Page page = page(question.group(), reply);
    if (hasRing && !passes(page, question.from())) {
      throw unavailable(question.group(), question.from());
    }
    List<Change> changes = page.changes().decode();
    fetched.add(changes.size());
    if (!hasRing && page.end()) {
      subscription.waits();
    }
    return new ChangeRead.Page(changes, page.next(), !hasRing && page.end());
  }

  /** The number of changes delivered to watchers. */
  public long read() {
    return read.sum() + fetched.sum();
  }

  /** The number of delivered changes that came from other nodes. */
  public long fetched() {
    return fetched.sum();
  }

  /**
   * Which part of {@code ring} the slowest watcher has still to read, from 0 to 1.
   *
   * @param group whose ring it is
   */
  public double unread(String group, ChangeRing ring) {
    long end = ring.end().revision();
    long reach = Math.max(1, end - ring.begin().revision());
    return waker.all().stream()
        .flatMap(one -> one.read(group).stream())
        .mapToDouble(place -> Math.min(1, Math.max(0, end - place.revision()) / (double) reach))
        .max()
        .orElse(0);
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
