package io.raftwood.server.http.watch;

import io.raftwood.change.ChangePosition;
import io.raftwood.watch.ChangeFeed;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Probes that check whether this node still receives changes. An idle group and a network partition
 * look the same in the change ring, so while a group is watched a linearizable read goes to it
 * about once a second, one for all watchers. The node is current when its changes have reached what
 * that read saw. Thread-safe.
 */
final class QuorumProbes {
  private static final Duration INTERVAL_MAX = Duration.ofSeconds(1);
  private static final int PROBES_PER_TIMEOUT = 10;

  /** A probe is due after one interval, and has the others to succeed. */
  private static final int CURRENT_INTERVALS = 3;

  static final Executor SOON =
      CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS, Runnable::run);

  private final ChangeFeed feed;
  private final long timeoutNanos;
  private final long intervalNanos;
  private final Map<String, Probe> probes = new ConcurrentHashMap<>();

  /** The node's contact with a group's quorum, from best to worst. */
  enum Contact {
    /** The node is up to date, and may report that nothing has changed. */
    CURRENT,
    /** The node may send changes but no progress, for example during an election. */
    DOUBTFUL,
    /** The client has to go to another node. */
    LOST
  }

  /** A linearizable read of a group. */
  @FunctionalInterface
  interface Read {
    /** A position that the changes of {@code group} have reached by now. */
    CompletableFuture<ChangePosition> of(String group);
  }

  /** Contact is lost after {@code timeout}, when other requests time out as well. */
  QuorumProbes(ChangeFeed feed, Duration timeout) {
    this.feed = feed;
    this.timeoutNanos = timeout.toNanos();
    this.intervalNanos = Math.min(INTERVAL_MAX.toNanos(), timeoutNanos / PROBES_PER_TIMEOUT);
  }

  /**
   * The worst contact to the groups of one watcher, for one thread; it starts the probes that are
   * due.
   *
   * @param lacksChild whether a group has split, and the cluster map does not show that yet
   */
  Function<List<String>, Contact> ofWatcher(Read read, Predicate<String> lacksChild) {
    return new Function<>() {
      private List<String> known = List.of();
      private long sinceNanos;

      @Override
      public Contact apply(List<String> groups) {
        if (!known.equals(groups)) {
          // A new group may never have been probed.
          known = groups;
          sinceNanos = System.nanoTime();
        }
        Contact contact = contact(groups, sinceNanos, read);
        return contact == Contact.CURRENT && groups.stream().anyMatch(lacksChild)
            ? Contact.DOUBTFUL
            : contact;
      }
    };
  }

  private Contact contact(List<String> groups, long sinceNanos, Read read) {
    long now = System.nanoTime();
    long silence = 0;
    for (String group : groups) {
      Probe probe = probes.computeIfAbsent(group, name -> new Probe(name, now - timeoutNanos));
      silence = Math.max(silence, probe.silence(now, read));
    }
    if (silence < CURRENT_INTERVALS * intervalNanos) {
      return Contact.CURRENT;
    }
    return Math.min(silence, now - sinceNanos) < timeoutNanos ? Contact.DOUBTFUL : Contact.LOST;
  }

  /** The probes of one group, one at a time. */
  private final class Probe {
    private final String group;
    private final AtomicBoolean running = new AtomicBoolean();
    private volatile long confirmedNanos;
    private volatile long endedNanos;

    Probe(String group, long longAgo) {
      this.group = group;
      this.confirmedNanos = longAgo;
      this.endedNanos = longAgo;
    }

    /** For how long the node was not known to be current. */
    long silence(long now, Read read) {
      if (now - endedNanos >= intervalNanos && running.compareAndSet(false, true)) {
        CompletableFuture.completedFuture(group)
            .thenCompose(read::of)
            .thenCompose(place -> reach(place, now + timeoutNanos))
            .whenComplete((reached, failure) -> ended(failure == null && reached));
      }
      return now - confirmedNanos;
    }

    /** Waits for the local replica to reach {@code place}: another one may have served the read. */
    private CompletableFuture<Boolean> reach(ChangePosition place, long deadlineNanos) {
      return feed.end(group)
          .thenCompose(end -> {
            boolean reached = end.compareTo(place) >= 0;
            return reached || System.nanoTime() - deadlineNanos > 0
                ? CompletableFuture.completedFuture(reached)
                : CompletableFuture.supplyAsync(() -> place, SOON)
                    .thenCompose(same -> reach(same, deadlineNanos));
          });
    }

    private void ended(boolean confirmed) {
      endedNanos = System.nanoTime();
      if (confirmed) {
        confirmedNanos = endedNanos;
      }
      running.set(false);
    }
  }
}
