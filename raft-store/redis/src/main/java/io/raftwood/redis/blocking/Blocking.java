package io.raftwood.redis.blocking;

import io.raftwood.bytes.Bytes;
import io.raftwood.concurrent.Daemons;
import io.raftwood.peer.PeerService;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.RaftGroup;
import io.raftwood.redis.ReceiptOwner;
import io.raftwood.redis.RedisCommand;
import io.raftwood.slot.DatabaseKey;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's service for blocking calls: for its own clients and, as a leader, for those of all
 * nodes. Every node has one, with or without a port for Redis. Thread-safe.
 */
public final class Blocking implements PeerService {
  private static final Logger LOG = LoggerFactory.getLogger(Blocking.class);
  private static final long TICK_MILLIS = 100;
  private static final long SWEEP_MILLIS = 1000;

  /** With more waits, about 2,000 keys, one task could hold up an I/O thread. */
  private static final long FEW_WAITS_BYTES = 1 << 20;

  private final BlockingHost host;
  private final ReceiptOwner self;
  private final ScheduledThreadPoolExecutor thread =
      new ScheduledThreadPoolExecutor(
          1, Daemons.named("blocking"), new ThreadPoolExecutor.DiscardPolicy());
  private final WaitTasks tasks =
      new WaitTasks(thread, () -> waitBytes() <= FEW_WAITS_BYTES && !thread.isShutdown());
  private final LeaderWaits led;
  private final WaitRouter waits;
  private final NodeReceipts receipts;
  private final AtomicLong lastId = new AtomicLong();
  private final AtomicBoolean tickScheduled = new AtomicBoolean();

  /**
   * Starts the thread.
   *
   * @param putsBack see {@link ReceiptSweeper}
   */
  public Blocking(BlockingHost host, boolean putsBack) {
    this.host = host;
    this.self = new ReceiptOwner(host.locator().self(), new SecureRandom().nextLong());
    this.waits =
        new WaitRouter(host, group -> new NodeWaits(host, self, group, tasks, System::nanoTime));
    this.led = new LeaderWaits(host, self, waits::wake, tasks, System::nanoTime);
    this.receipts = new NodeReceipts(host, self, this::execute, System::nanoTime);
    thread.setRemoveOnCancelPolicy(true);
    Runnable sweep = logged(new ReceiptSweeper(host, this::execute, putsBack)::sweep);
    var unused =
        thread.scheduleWithFixedDelay(sweep, SWEEP_MILLIS, SWEEP_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** The executor would swallow an exception, and never run a periodic task again. */
  static Runnable logged(Runnable task) {
    return () -> {
      try {
        task.run();
      } catch (RuntimeException e) {
        LOG.error("a task for blocked clients failed", e);
      }
    };
  }

  private void execute(Runnable task) {
    thread.execute(logged(task));
  }

  Future<?> schedule(long millis, Runnable task) {
    return thread.schedule(logged(task), millis, TimeUnit.MILLISECONDS);
  }

  /** Follows whatever makes a wait or a take: a node without any has no ticks. */
  private void scheduleTick() {
    if (!tickScheduled.get() && tickScheduled.compareAndSet(false, true)) {
      var unused = schedule(TICK_MILLIS, this::tick);
    }
  }

  private void tick() {
    tickScheduled.set(false);
    tasks.executeLong(led::tick);
    tasks.executeLong(waits::tick);
    tasks.executeLong(() -> {
      if (!led.isIdle() || !waits.isIdle() || !receipts.isSettled()) {
        scheduleTick();
      }
    });
    if (!receipts.isSettled()) {
      receipts.settleOverdue();
      var unused = schedule(NodeReceipts.OVERDUE.toMillis(), receipts::settleOverdue);
    }
  }

  ReceiptOwner self() {
    return self;
  }

  long nextId() {
    return lastId.incrementAndGet();
  }

  void addWait(NodeWaits.Wait wait, List<DatabaseKey> keys, Executor caller) {
    tasks.executeOn(caller, () -> waits.add(wait, keys));
    scheduleTick();
  }

  /** See {@link NodeReceipts#begin}. */
  long beginTake(List<DatabaseKey> keys) {
    long serial = receipts.begin(keys);
    scheduleTick();
    return serial;
  }

  /**
   * Has {@code send} propose {@code commands}. If they push to a key that a call waits for, and
   * this node leads, the call is woken at once, so that its take shares their log entry.
   */
  public <T> CompletableFuture<T> pushing(
      List<RedisCommand> commands, Supplier<CompletableFuture<T>> send) {
    List<Push> pushes = waitBytes() == 0 ? List.of() : Push.of(commands, led::hasWaits);
    if (pushes.isEmpty()) {
      return send.get();
    }
    Map<String, RaftGroup.Gather> gathers = new HashMap<>();
    Map<String, List<Push>> byGroup = new HashMap<>();
    for (Push push : pushes) {
      // In a backlog a take would wait for the push's turn, and hold up other takes.
      groupOf(List.of(push.key()))
          .flatMap(host::led)
          .filter(replica -> !replica.isOverloaded())
          .ifPresent(replica -> {
            gathers.computeIfAbsent(replica.group(), group -> replica.gather());
            byGroup.computeIfAbsent(replica.group(), group -> new ArrayList<>()).add(push);
          });
    }
    try {
      return send.get();
    } finally {
      gathers.forEach((group, gather) -> wakeEarly(group, byGroup.get(group), gather));
    }
  }

  /** A push that was refused, or waits for eviction or memory, wakes nobody. */
  private void wakeEarly(String group, List<Push> pushes, RaftGroup.Gather gather) {
    if (gather.hasCommand().getAsBoolean()) {
      tasks.executeOn(Runnable::run, () -> pushes.forEach(push -> led.wakeEarly(group, push)));
    }
    tasks.executeOn(Runnable::run, () -> waits.afterTakes(group, gather.end()));
  }

  void removeWait(long id, Executor caller) {
    tasks.executeOn(caller, () -> waits.remove(id));
  }

  /** Whether this node leads the group of {@code keys}, and knows that nobody waits for them. */
  boolean hasNoWaits(List<DatabaseKey> keys) {
    return groupOf(keys).filter(group -> led.hasNoWaits(group, keys)).isPresent();
  }

  NodeReceipts receipts() {
    return receipts;
  }

  boolean areParted(List<DatabaseKey> keys) {
    return groupOf(keys).isEmpty();
  }

  Optional<String> groupOf(List<DatabaseKey> keys) {
    return host.groupOf(keys);
  }

  /** The memory that this node needs as a leader, for the waits of all nodes. */
  public long waitBytes() {
    return led.bytes();
  }

  @Override
  public CompletableFuture<Bytes> serve(Bytes request) {
    return serve(Optional.empty(), request);
  }

  @Override
  public CompletableFuture<Bytes> serve(Optional<String> sender, Bytes request) {
    WaitMessage message = WaitMessage.LAYOUT.decode(request);
    if (message instanceof WaitMessage.Update update) {
      return PeerService.refusal(sender, update.owner().node())
          .orElseGet(() -> CompletableFuture.supplyAsync(() -> update(update), tasks));
    }
    if (message instanceof WaitMessage.Wake wake && wake.start() == self.start()) {
      tasks.execute(() -> waits.wake(wake.group(), wake.ids()));
    }
    return CompletableFuture.completedFuture(WaitMessage.RECEIVER.encode(self));
  }

  private Bytes update(WaitMessage.Update update) {
    scheduleTick();
    return WaitMessage.Verdict.LAYOUT.encode(led.update(update));
  }

  @Override
  public boolean isQuick(Bytes head) {
    return true;
  }

  /**
   * Reports delivered replies to the groups, which put all other elements back. Call it once no
   * client is left. Blocks for about {@code grace} plus one second at most.
   */
  public void close(Duration grace) {
    Deadline end = Deadline.after(grace);
    try {
      while (!end.passed() && !receipts.isSettled()) {
        Thread.sleep(TICK_MILLIS / 10);
      }
      thread.shutdownNow();
      thread.awaitTermination(1, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      thread.shutdownNow();
      Thread.currentThread().interrupt();
    }
  }
}
