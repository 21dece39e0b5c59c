package io.raftwood.watch;

import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.ChangeRing;
import io.raftwood.change.ChangeScan;
import io.raftwood.change.ChangeTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Wakes watchers that have matching changes. It scans new changes in rounds on its own thread; the
 * apply thread only signals them, and only while there are watchers. A pause between rounds may
 * batch many changes into one wake-up.
 */
final class WatchNotifier {
  private final long pauseNanos;
  private final Supplier<Map<String, ChangeRing>> rings;
  private final ScheduledExecutorService thread;
  private final WatchIndex interests = new WatchIndex();
  private final Map<String, Seen> seen = new ConcurrentHashMap<>();
  private final AtomicBoolean due = new AtomicBoolean();
  private volatile boolean watched;
  private volatile long lastNanos;

  /**
   * Looks at {@code rings}, by the names of their groups.
   *
   * @param thread where the rounds run, and what is woken begins
   */
  WatchNotifier(
      Supplier<Map<String, ChangeRing>> rings, ScheduledExecutorService thread, Duration pause) {
    this.pauseNanos = pause.toNanos();
    this.lastNanos = System.nanoTime() - pauseNanos;
    this.rings = rings;
    this.thread = thread;
  }

  /** How far a ring was looked through. */
  private record Seen(ChangeRing ring, ChangePosition place) {}

  /** From now on {@code subscription} is woken. */
  synchronized void add(Subscription subscription) {
    if (!watched) {
      watched = true;
      rings.get().forEach((group, ring) -> begin(group, ring, ring.end()));
    }
    interests.add(subscription);
  }

  synchronized void remove(Subscription subscription) {
    interests.remove(subscription);
    if (interests.all().isEmpty()) {
      watched = false;
      seen.clear();
    }
  }

  boolean isWatched() {
    return watched;
  }

  synchronized boolean wants(ChangeKind kind) {
    return interests.all().stream().anyMatch(one -> one.filter().kinds().contains(kind));
  }

  synchronized List<Subscription> all() {
    return List.copyOf(interests.all());
  }

  /** The position up to which the ring's changes are noted in the subscriptions. */
  Optional<ChangePosition> noted(String group, ChangeRing ring) {
    return Optional.ofNullable(seen.get(group))
        .filter(known -> known.ring == ring)
        .map(Seen::place);
  }

  private void begin(String group, ChangeRing ring, ChangePosition place) {
    ring.onChange(this::changed);
    seen.put(group, new Seen(ring, place));
  }

  /** Schedules a round; called by the thread that adds changes. */
  void changed() {
    if (watched && due.compareAndSet(false, true)) {
      long pause = Math.max(0, lastNanos + pauseNanos - System.nanoTime());
      thread.schedule(this::round, pause, TimeUnit.NANOSECONDS);
    }
  }

  void round() {
    // Cleared first, so that any later change schedules another round.
    due.set(false);
    lastNanos = System.nanoTime();
    List<Subscription> woken = new ArrayList<>();
    Map<String, ChangeRing> present = rings.get();
    seen.keySet().retainAll(present.keySet());
    present.forEach((group, ring) -> look(group, ring, woken));
    woken.forEach(Subscription::wake);
  }

  private synchronized void look(String group, ChangeRing ring, List<Subscription> woken) {
    if (!watched) {
      return;
    }
    Optional<ChangePosition> known = noted(group, ring);
    ChangePosition from = known.orElse(ChangePosition.FIRST);
    Optional<ChangeScan> walk = known.flatMap(ring::walk);
    if (walk.isEmpty()) {
      // The replica has started, installed a snapshot, or outrun this thread.
      ChangePosition begin = ring.begin();
      begin(group, ring, begin);
      interests.all().stream().filter(one -> one.missed(group, from, begin)).forEach(woken::add);
      walk = ring.walk(begin);
    }
    walk.ifPresent(changes -> look(group, ring, changes, woken));
  }

  private void look(String group, ChangeRing ring, ChangeScan changes, List<Subscription> woken) {
    while (changes.next()) {
      ChangeTarget subject = changes.subject();
      interests.find(
          subject,
          one -> {
            if (one.found(group, changes.place())) {
              woken.add(one);
            }
          });
    }
    seen.put(group, new Seen(ring, changes.end()));
  }

  /** Wakes all sleeping watchers, whatever their filters. */
  void wakeAll() {
    all().stream().filter(Subscription::wakes).forEach(Subscription::wake);
  }
}
