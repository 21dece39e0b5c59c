package io.raftwood.watch;

import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangePosition;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What is known of one who watches: what he wants, whether he sleeps, and where there is certainly
 * nothing for him. Thread-safe: he reads on his thread, and is woken by another.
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

  /** A group's changes behind the place where he last came to the end. */
  private static final class Quiet {
    /** That place; all that came behind it and is for him is noted. */
    private Optional<ChangePosition> from = Optional.empty();

    private Optional<ChangePosition> first = Optional.empty();

    /** Behind the last change for him that was noted. */
    private ChangePosition behindLast = ChangePosition.FIRST;

    /** How far he has read, for figures. */
    private Optional<ChangePosition> read = Optional.empty();
  }

  ChangeFilter filter() {
    return filter;
  }

  /** There is a change for him at {@code place}; whether to wake him. */
  synchronized boolean found(String group, ChangePosition place) {
    Quiet quiet = quiet(group);
    if (quiet.from.filter(from -> place.compareTo(from) < 0).isPresent()) {
      return false; // He was faster and has it.
    }
    quiet.first = quiet.first.or(() -> Optional.of(place));
    quiet.behindLast = place.following();
    return wakes();
  }

  /**
   * There may be changes for him from {@code from} on, before {@code to}, that nobody has looked
   * at; whether to wake him.
   */
  synchronized boolean missed(String group, ChangePosition from, ChangePosition to) {
    Quiet quiet = quiet(group);
    ChangePosition first = quiet.from.filter(read -> read.compareTo(from) > 0).orElse(from);
    quiet.first = quiet.first.or(() -> Optional.of(first));
    quiet.behindLast = to;
    return wakes();
  }

  /** Something else has changed; whether to wake him. */
  synchronized boolean wakes() {
    boolean was = asleep;
    asleep = false;
    return was;
  }

  /** Wakes him; called without locks. If he cannot be woken, others must be all the same. */
  void wake() {
    try {
      wake.run();
    } catch (RuntimeException e) {
      LOG.warn("somebody who watches was not woken", e);
    }
  }

  /**
   * From where on to look for changes if he asks for those from {@code from} on.
   *
   * @param noted up to here everything for him is noted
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

  /** He has read up to {@code end}, where the group ended; whether that is still so. */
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

  /** He has read what another node has, and waits. */
  synchronized void waits() {
    asleep = true;
  }

  /** How far he has read. */
  synchronized Optional<ChangePosition> read(String group) {
    return Optional.ofNullable(groups.get(group)).flatMap(quiet -> quiet.read);
  }

  private Quiet quiet(String group) {
    return groups.computeIfAbsent(group, absent -> new Quiet());
  }
}
