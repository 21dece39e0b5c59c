package io.raftwood.server.http.watch;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.memory.ByteBudget;
import io.raftwood.memory.MemoryPlan;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.client.RequestRefusedException;
import io.raftwood.server.client.settings.WatchSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * The registry of this node's watchers, with their limits, memory budget and metrics. Thread-safe.
 */
final class Watchers {
  /** The pause per other pausing watcher, so that together they never occupy a whole thread. */
  private static final long PAUSE_MILLIS = 10;

  /** Clients consider a node dead if it is silent for long. */
  private static final long PAUSE_MILLIS_MAX = 1000;

  /** How long after a failed reservation its watcher is assumed to be still waiting. */
  private static final long CROWDED_NANOS = TimeUnit.MILLISECONDS.toNanos(2 * PAUSE_MILLIS_MAX);

  /** Limits concurrent reads of state pages, whose size is known only afterwards. */
  private static final int PAGE_READS_MAX = 2;

  /** A request's names are not charged up to this size. */
  private static final int FREE_NAME_BYTES = 1 << 10;

  private static final double MILLIS_PER_SECOND = 1000;

  private final WatchSettings settings;
  private final AtomicInteger count = new AtomicInteger();
  private final Map<String, Integer> ofUsers = new ConcurrentHashMap<>();
  private final ByteBudget values;
  private final ByteBudget names = new ByteBudget(MemoryPlan.WATCHED_NAMES.bytes());
  private final Semaphore pageReads = new Semaphore(PAGE_READS_MAX);

  /** The last failed reservation; its watcher retries after a pause. */
  private volatile Optional<Refusal> refusal = Optional.empty();

  private final AtomicInteger pausing = new AtomicInteger();
  private final Counter changes;
  private final Counter bytes;
  private final Histogram delay;

  /** Takes memory from {@code account}, and shows its figures in {@code registry}. */
  Watchers(WatchSettings settings, ByteBudget account, PrometheusRegistry registry) {
    this.settings = settings;
    this.values = account.part(settings.longValuesMax());
    GaugeWithCallback.builder()
        .name("raftwood_watchers")
        .help("Open watches.")
        .callback(callback -> callback.call(count.get()))
        .register(registry);
    GaugeWithCallback.builder()
        .name("raftwood_watch_memory_bytes")
        .help("Memory of changes on their way to watchers, as far as it is counted.")
        .callback(callback -> callback.call((double) values.used()))
        .register(registry);
    changes =
        Counter.builder()
            .name("raftwood_watch_changes_total")
            .help("Changes sent to watchers, the state at the beginning of a watch included.")
            .withoutExemplars()
            .register(registry);
    bytes =
        Counter.builder()
            .name("raftwood_watch_bytes_total")
            .help("Bytes sent to watchers.")
            .withoutExemplars()
            .register(registry);
    delay =
        Histogram.builder()
            .name("raftwood_watch_delay_seconds")
            .help("Time from a change until it is sent to a watcher.")
            .classicOnly()
            .classicUpperBounds(0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 1, 5, 30, 300)
            .withoutExemplars()
            .register(registry);
  }

  /**
   * Registers a watcher of {@code user}, or rejects it if there are too many.
   *
   * @param nameBytes the memory of the request's names, held until the watch ends
   * @param contact this node's contact with the given groups
   */
  Registration enter(
      Optional<String> user, long nameBytes, Function<List<String>, QuorumProbes.Contact> contact) {
    long counted = Math.max(0, nameBytes - FREE_NAME_BYTES);
    if (!names.tryAcquire(counted)) {
      throw new RequestRefusedException(Outcome.TOO_MANY_WATCHERS, "node");
    }
    Registration seat = new Registration(user, counted, contact);
    int ofUser = user.map(name -> ofUsers.merge(name, 1, Integer::sum)).orElse(0);
    boolean full = count.incrementAndGet() > settings.watchersMax();
    if (full || ofUser > settings.watchersPerUser()) {
      seat.leave();
      throw new RequestRefusedException(Outcome.TOO_MANY_WATCHERS, full ? "node" : "user");
    }
    return seat;
  }

  private record Refusal(Registration watcher, long nanos) {}

  /** One registered watcher. */
  final class Registration implements WatchMemory.Budget {
    private final Optional<String> user;
    private final long nameBytes;
    private final Function<List<String>, QuorumProbes.Contact> contact;
    private final WatchMemory memory = new WatchMemory(this);
    private final AtomicBoolean left = new AtomicBoolean();

    private Registration(
        Optional<String> user,
        long nameBytes,
        Function<List<String>, QuorumProbes.Contact> contact) {
      this.user = user;
      this.nameBytes = nameBytes;
      this.contact = contact;
    }

    @Override
    public boolean tryTake(long wanted) {
      boolean there = values.tryAcquireLarge(wanted);
      if (!there) {
        refusal = Optional.of(new Refusal(this, System.nanoTime()));
      }
      return there;
    }

    @Override
    public void adjust(long difference) {
      values.acquire(difference);
    }

    WatchMemory memory() {
      return memory;
    }

    /** Permits to read a page of the state. */
    Semaphore pageReads() {
      return pageReads;
    }

    /** Whether this node would receive a change in {@code groups}. */
    QuorumProbes.Contact contact(List<String> groups) {
      return contact.apply(groups);
    }

    /** Counts changes that are about to be sent. */
    void found(List<WatchScan.Sent> sent) {
      if (sent.isEmpty()) {
        return;
      }
      changes.inc(sent.size());
      long made = sent.getLast().change().timeMillis();
      if (made > 0) {
        delay.observe(Math.max(0, System.currentTimeMillis() - made) / MILLIS_PER_SECOND);
      }
    }

    /** Counts bytes that are sent. */
    void sent(int count) {
      bytes.inc(count);
    }

    /** Begins a pause in a long scan and returns its milliseconds; {@link #resume} ends it. */
    long pause() {
      return Math.min(PAUSE_MILLIS_MAX, 1 + (pausing.incrementAndGet() - 1) * PAUSE_MILLIS);
    }

    /** The pause is over. */
    void resume() {
      pausing.decrementAndGet();
    }

    /** Whether others wait for memory. */
    boolean isCrowded() {
      return refusal
          .filter(
              last -> !equals(last.watcher()) && System.nanoTime() - last.nanos() < CROWDED_NANOS)
          .isPresent();
    }

    /** Unregisters the watcher. Idempotent. */
    void leave() {
      if (left.compareAndSet(false, true)) {
        memory.close();
        names.release(nameBytes);
        count.decrementAndGet();
        user.ifPresent(
            name -> ofUsers.computeIfPresent(name, (same, many) -> many == 1 ? null : many - 1));
      }
    }
  }
}
