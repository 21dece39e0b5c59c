package io.raftwood.watch;

import io.raftwood.change.ChangeRing;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import java.util.function.IntSupplier;

/** The {@link Mirror}s of groups that have no replica on this node. Thread-safe. */
final class Mirrors {
  private final Map<String, Mirror> running = new ConcurrentHashMap<>();
  private final RemoteChanges others;
  private final ScheduledExecutorService thread;
  private final Function<IntSupplier, ChangeRing> newRing;

  /**
   * Starts without mirrors.
   *
   * @param newRing makes the ring of a mirror, given how many there are at any time
   * @param thread runs the polls
   */
  Mirrors(
      RemoteChanges others,
      Function<IntSupplier, ChangeRing> newRing,
      ScheduledExecutorService thread) {
    this.others = others;
    this.newRing = newRing;
    this.thread = thread;
  }

  /** Follows these groups and no others. */
  void follow(List<String> groups) {
    running.forEach((group, mirror) -> {
      if (!groups.contains(group)) {
        mirror.close();
        running.remove(group);
      }
    });
    for (String group : groups) {
      if (!running.containsKey(group)) {
        Mirror mirror = new Mirror(group, others, newRing.apply(running::size), thread);
        running.put(group, mirror);
        mirror.follow();
      }
    }
  }

  /** The newest changes of {@code group}, if it is followed and has replied. */
  Optional<ChangeRing> find(String group) {
    return Optional.ofNullable(running.get(group)).filter(Mirror::begun).map(Mirror::ring);
  }
}
