package io.raftwood.redis.blocking;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.KeyListener;
import io.raftwood.memory.MemoryPlan;
import io.raftwood.raft.RaftGroup;
import io.raftwood.redis.Awaited;
import io.raftwood.redis.InternalCommand;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.ReceiptOwner;
import io.raftwood.redis.RedisReply;
import io.raftwood.slot.DatabaseKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * The waits of all nodes in the groups that this node leads. They are in memory only: a node whose
 * waits are lost is told so, and sends them again. Confined to {@link WaitTasks}, except where
 * noted.
 */
final class LeaderWaits {
  /** The memory for all waits. */
  static final long BYTES_MAX = MemoryPlan.BLOCKED_CALLS.bytes();

  /** The waits of a node that has sent nothing for this long are dropped. */
  private static final long SESSION_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Most queues that one task counts on a borrowed thread. */
  private static final int BORROWED_READS_MAX = 32;

  private final BlockingHost host;
  private final WaitTasks tasks;
  private final ReceiptOwner self;
  private final BiConsumer<String, List<Long>> wakeHere;
  private final LongSupplier nanos;
  private final Map<String, Group> groups = new ConcurrentHashMap<>();
  private final AtomicBoolean wakeScheduled = new AtomicBoolean();
  private volatile long bytes;

  /** Of the running {@link #wakeAll}; negative once it has skipped a queue. */
  private int borrowedReadsLeft;

  /**
   * A group that this node leads.
   *
   * @param counting the counts that wait for the disk, and whether their queue has changed since
   */
  private record Group(
      String name,
      WaitQueues queues,
      KeyListener changes,
      Map<ReceiptOwner, Session> sessions,
      Map<Awaited, Boolean> counting) {}

  /** One node's waits in one group. */
  private static final class Session {
    final Map<Long, WaitQueues.Wait> waits = new HashMap<>();
    long sequence;
    long heardNanos;
  }

  /** {@code wakeHere} wakes waits of this node, {@code self}, by their group and IDs. */
  LeaderWaits(
      BlockingHost host,
      ReceiptOwner self,
      BiConsumer<String, List<Long>> wakeHere,
      WaitTasks tasks,
      LongSupplier nanos) {
    this.host = host;
    this.self = self;
    this.wakeHere = wakeHere;
    this.tasks = tasks;
    this.nanos = nanos;
  }

  /** The memory used by all waits. Thread-safe. */
  long bytes() {
    return bytes;
  }

  /**
   * Whether no call waits for {@code keys}. A new leader cannot tell before it has got the waits of
   * its own node. Thread-safe.
   */
  boolean hasNoWaits(String group, List<DatabaseKey> keys) {
    Group led = groups.get(group);
    return led != null
        && led.sessions().containsKey(self)
        && keys.stream().noneMatch(key -> led.queues().hasWaits(key.database(), key.name()))
        && host.led(group).isPresent();
  }

  /** Whether a call waits for {@code key} in any group that this node leads. Thread-safe. */
  boolean hasWaits(DatabaseKey key) {
    return groups.values().stream()
        .anyMatch(led -> led.queues().hasWaits(key.database(), key.name()));
  }

  /** Whether there is nothing to {@link #tick} for. */
  boolean isIdle() {
    return groups.isEmpty();
  }

  /** See {@link WaitQueues#wakeEarly}. */
  void wakeEarly(String group, Push push) {
    Group led = groups.get(group);
    if (led != null) {
      announce(led, led.queues().wakeEarly(push, nanos.getAsLong()));
    }
  }

  WaitMessage.Verdict update(WaitMessage.Update update) {
    Optional<RaftGroup> replica = host.led(update.group());
    if (replica.isEmpty()) {
      return WaitMessage.Verdict.BEGIN_AGAIN;
    }
    Group group = groups.computeIfAbsent(update.group(), this::newGroup);
    // Each time, since the replica may have been started anew.
    replica.get().reportKeysTo(group.changes());
    if (!isNext(group.sessions().get(update.owner()), update)) {
      return WaitMessage.Verdict.BEGIN_AGAIN;
    }
    if (update.first()) {
      drop(group, update.owner());
    }
    Session session = group.sessions().computeIfAbsent(update.owner(), owner -> new Session());
    session.sequence = update.sequence();
    session.heardNanos = nanos.getAsLong();
    update.ended().forEach(id -> remove(group, session.waits.remove(id)));
    List<Long> refused = new ArrayList<>();
    for (WaitMessage.Entry entry : update.waiting()) {
      if (!add(group, session, update.owner(), entry)) {
        refused.add(entry.id());
      }
    }
    scheduleWake();
    return new WaitMessage.Verdict(true, refused);
  }

  private Group newGroup(String name) {
    WaitQueues queues = new WaitQueues(self);
    return new Group(name, queues, new Changes(queues), new ConcurrentHashMap<>(), new HashMap<>());
  }

  /** An update whose sender has given up on it may still arrive. */
  private static boolean isNext(Session session, WaitMessage.Update update) {
    return update.first()
        ? session == null || update.sequence() > session.sequence
        : session != null && update.sequence() == session.sequence + 1;
  }

  private boolean add(Group group, Session session, ReceiptOwner owner, WaitMessage.Entry entry) {
    WaitQueues.Wait known = session.waits.get(entry.id());
    if (known != null) {
      group.queues().resume(known);
      return true;
    }
    long after = bytes + Awaited.bytes(entry.awaited());
    if (after > BYTES_MAX) {
      return false;
    }
    bytes = after;
    long arrival = session.heardNanos - TimeUnit.MICROSECONDS.toNanos(entry.ageMicros());
    WaitQueues.Wait wait =
        new WaitQueues.Wait(owner, entry.id(), entry.awaited(), arrival, entry.ordered());
    session.waits.put(entry.id(), wait);
    group.queues().add(wait);
    return true;
  }

  private void remove(Group group, WaitQueues.Wait wait) {
    if (wait != null) {
      long after = bytes - Awaited.bytes(wait.awaited);
      bytes = after;
      group.queues().remove(wait);
    }
  }

  private void drop(Group group, ReceiptOwner owner) {
    Session session = group.sessions().remove(owner);
    if (session != null) {
      session.waits.values().forEach(wait -> remove(group, wait));
    }
  }

  /** Runs on the apply thread, and wakes no other for keys without waits. */
  private final class Changes implements KeyListener {
    private final WaitQueues queues;

    Changes(WaitQueues queues) {
      this.queues = queues;
    }

    @Override
    public void changed(int database, Bytes key) {
      if (queues.touch(database, key)) {
        scheduleWake();
      }
    }

    @Override
    public void missed() {
      queues.touchAll();
      scheduleWake();
    }
  }

  private void scheduleWake() {
    if (wakeScheduled.compareAndSet(false, true)) {
      tasks.execute(this::wakeAll);
    }
  }

  private void wakeAll() {
    wakeScheduled.set(false);
    borrowedReadsLeft = BORROWED_READS_MAX;
    groups.values().forEach(this::wake);
    if (borrowedReadsLeft < 0) {
      wakeScheduled.set(true);
      tasks.executeLong(this::wakeAll);
    }
  }

  private void wake(Group group) {
    announce(group, group.queues().wake(awaited -> available(group, awaited), nanos.getAsLong()));
  }

  private void announce(Group group, List<WaitQueues.Wait> woken) {
    Map<ReceiptOwner, List<Long>> byNode = new LinkedHashMap<>();
    for (WaitQueues.Wait wait : woken) {
      byNode.computeIfAbsent(wait.owner, owner -> new ArrayList<>()).add(wait.id);
    }
    byNode.forEach((owner, ids) -> send(group, owner, ids));
  }

  /** A borrowed thread skips a queue that would hold it up, and leaves its key touched. */
  private long available(Group group, Awaited awaited) {
    if (group.counting().replace(awaited, true) != null) {
      return 0;
    }
    CompletableFuture<Optional<RedisReply>> reply = query(group, awaited);
    if (!reply.isDone()) {
      group.counting().put(awaited, false);
      var unused =
          reply.thenAcceptAsync(late -> counted(group, awaited, count(late)), tasks::executeLong);
      return 0;
    }
    if (reply.join().isPresent() || !tasks.isOnBorrowedThread()) {
      return count(reply.join());
    }
    borrowedReadsLeft = -1;
    group.queues().touch(awaited.database(), awaited.key());
    return 0;
  }

  private CompletableFuture<Optional<RedisReply>> query(Group group, Awaited awaited) {
    Optional<RaftGroup> replica = host.replicas().find(group.name());
    Invocation query = InternalCommand.COUNT.with(awaited, 0);
    boolean borrowed = tasks.isOnBorrowedThread();
    if (replica.isEmpty() || borrowed && borrowedReadsLeft-- <= 0) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    return borrowed
        ? BlockingHost.readBriefly(replica.get(), query, tasks)
        : BlockingHost.read(replica.get(), query, tasks::executeLong);
  }

  /** Uses a late count, since a new query could miss again. If it may be outdated, one follows. */
  private void counted(Group group, Awaited awaited, long count) {
    boolean outdated = group.counting().remove(awaited);
    announce(
        group,
        group
            .queues()
            .wakeOnly(
                awaited,
                any -> any.equals(awaited) ? count : available(group, any),
                nanos.getAsLong()));
    if (outdated) {
      group.queues().stir(awaited);
      scheduleWake();
    }
  }

  /** Assumes 1 if the query has failed: a spurious wake-up is better than a missed one. */
  private static long count(Optional<RedisReply> reply) {
    return reply.isPresent() && reply.get() instanceof RedisReply.Number count ? count.number() : 1;
  }

  /** A node that cannot be woken loses all its waits, or each of them would hold up the others. */
  private void send(Group group, ReceiptOwner owner, List<Long> ids) {
    if (owner.equals(self)) {
      wakeHere.accept(group.name(), ids);
      return;
    }
    var unused =
        host.send(owner.node(), new WaitMessage.Wake(owner.start(), group.name(), ids))
            .thenApply(WaitMessage.RECEIVER::decode)
            .whenCompleteAsync(
                (receiver, failure) -> {
                  if (!owner.equals(receiver)) {
                    drop(group, owner);
                    scheduleWake();
                  }
                },
                tasks);
  }

  /** Drops what is stale, and passes on turns that were not used. */
  void tick() {
    long now = nanos.getAsLong();
    for (Group group : groups.values()) {
      boolean leads = host.led(group.name()).isPresent();
      for (ReceiptOwner owner : List.copyOf(group.sessions().keySet())) {
        if (!leads || now - group.sessions().get(owner).heardNanos > SESSION_NANOS) {
          drop(group, owner);
        }
      }
      wake(group);
      if (group.sessions().isEmpty()) {
        groups.remove(group.name());
        host.replicas().find(group.name()).ifPresent(here -> here.reportKeysTo(KeyListener.NONE));
      }
    }
  }
}
