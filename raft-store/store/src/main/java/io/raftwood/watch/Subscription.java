package io.raftwood.watch;

import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangePosition;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of one watcher: its filter, whether it sleeps, and the ranges known to have no matching
 * change. Thread-safe: the watcher reads on its own thread and is woken by another.
 */
final class Subscription {
  private static final Logger LOG = LoggerFactory.getLogger(Subscription.class);

  private final ChangeFilter filter;
  private final Runnable wake;
  private final Map<String, Quiet> groups = new HashMap<>();
  private boolean asleep = true;

  Subscription(ChangeFilter filter, Runnable wake) {
    this.filter = filter;
    this.wake = wake;
  }

  /** A group's changes since the watcher last reached the end. */
  private static final class Quiet {
    /** Where the watcher last reached the end; all later matching changes are noted. */
    private Optional<ChangePosition> from = Optional.empty();

    private Optional<ChangePosition> first = Optional.empty();

    /** The position after the last matching change that was noted. */
    private ChangePosition behindLast = ChangePosition.FIRST;

    /** The watcher's read position, for metrics. */
    private Optional<ChangePosition> read = Optional.empty();
  }

  ChangeFilter filter() {
    return filter;
  }

  /** Notes a matching change at {@code place}; returns whether to wake the watcher. */
  synchronized boolean found(String group, ChangePosition place) {
    Quiet quiet = quiet(group);
    if (quiet.from.filter(from -> place.compareTo(from) < 0).isPresent()) {
      return false; // The watcher has already read it.
    }
    quiet.first = quiet.first.or(() -> Optional.of(place));
    quiet.behindLast = place.following();
    return wakes();
  }

  /**
   * Notes that the changes in [{@code from}, {@code to}) were not examined; returns whether to wake
   * the watcher.
   */
  synchronized boolean missed(String group, ChangePosition from, ChangePosition to) {
    Quiet quiet = quiet(group);
    ChangePosition first = quiet.from.filter(read -> read.compareTo(from) > 0).orElse(from);
    quiet.first = quiet.first.or(() -> Optional.of(first));
    quiet.behindLast = to;
    return wakes();
  }

  /** Marks the watcher as awake; returns whether it was asleep. */
  synchronized boolean wakes() {
    boolean was = asleep;
    asleep = false;
    return was;
  }

  /** Wakes the watcher; called without locks. A failure must not affect other watchers. */
  void wake() {
    try {
      wake.run();
    } catch (RuntimeException e) {
      LOG.warn("somebody who watches was not woken", e);
    }
  }

  /**
   * The position from which to scan for a read from {@code from}.
   *
   * @param noted all matching changes up to here are noted
   */
  synchronized ChangePosition skip(
      String group, ChangePosition from, Optional<ChangePosition> noted) {
    Quiet quiet = quiet(group);
    quiet.read = Optional.of(from);
    if (quiet.from.isEmpty() || from.compareTo(quiet.from.get()) < 0) {
      return from;
    }
    Optional<ChangePosition> next = quiet.first.isPresent() ? quiet.first : noted;
    return next.filter(place -> place.compareTo(from) > 0).orElse(from);
  }

  /** Puts a watcher that has read up to {@code end} to sleep; false if a later change matches. */
  synchronized boolean sleeps(String group, ChangePosition end) {
    Quiet quiet = quiet(group);
    quiet.read = Optional.of(end);
    if (quiet.behindLast.compareTo(end) > 0) {
      return false;
    }
    quiet.from = Optional.of(end);
    quiet.first = Optional.empty();
    asleep = true;
    return true;
  }

  /** Puts the watcher to sleep after it has read all that another node has. */
  synchronized void waits() {
    asleep = true;
  }

  synchronized Optional<ChangePosition> read(String group) {
    return Optional.ofNullable(groups.get(group)).flatMap(quiet -> quiet.read);
  }

  private Quiet quiet(String group) {
    return groups.computeIfAbsent(group, absent -> new Quiet());
  }
}
