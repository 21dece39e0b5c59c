package io.raftwood.raft.jraft.snapshot;

import io.raftwood.raft.SnapshotSettings;
import io.raftwood.raft.jraft.patch.RetainedLog;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which log a leader retains for followers that were sent a snapshot: all after that
 * snapshot, until the follower has caught up and votes, while it advances and the leader's disk has
 * space. For a standby, which may never catch up, the amount is limited too. Followers are named by
 * their peer ids. Thread-safe; no method blocks.
 */
public final class LogRetention {
  private static final Logger LOG = LoggerFactory.getLogger(LogRetention.class);

  /** A follower has caught up when it has all that the log held this long ago. */
  private static final long ROUND_NANOS = Duration.ofSeconds(1).toNanos();

  private final String group;
  private final Optional<Duration> stallTimeout;
  private final UnaryOperator<String> nodeName;
  private final LongConsumer retainFrom;
  private final LongSupplier nanoClock;
  private final Map<String, Copy> copies = new ConcurrentHashMap<>();
  private Collection<String> standbys = List.of();
  private long standbyFloor;
  private long roundNanos;
  private long roundIndex = Long.MAX_VALUE;

  /** One follower, from its first snapshot until it has caught up and votes. */
  private static final class Copy {
    long snapshotIndex;
    long acknowledged;
    LongSupplier requests;
    long requestsSeen;
    long advancedNanos;
    boolean begun;
    boolean caughtUp;
    boolean retained = true;
    String alarm;
  }

  /**
   * Retains nothing yet.
   *
   * @param stallTimeout see {@link SnapshotSettings}
   * @param nodeName names the node of a follower
   * @param retainFrom see {@link RetainedLog#retainFrom}
   */
  public LogRetention(
      String group,
      Optional<Duration> stallTimeout,
      UnaryOperator<String> nodeName,
      LongConsumer retainFrom,
      LongSupplier nanoClock) {
    this.group = group;
    this.stallTimeout = stallTimeout;
    this.nodeName = nodeName;
    this.retainFrom = retainFrom;
    this.nanoClock = nanoClock;
  }

  /**
   * The snapshot at {@code index} is offered to {@code follower}. That alone is no progress: it is
   * offered again and again to a follower that rejects it.
   *
   * @param requests how many pieces of it were requested so far
   */
  public synchronized void offered(String follower, long index, LongSupplier requests) {
    if (stallTimeout.isEmpty()) {
      return;
    }
    if (copies.isEmpty()) {
      roundIndex = Long.MAX_VALUE;
      roundNanos = nanoClock.getAsLong();
    }
    Copy copy = copies.get(follower);
    if (copy == null) {
      copy = new Copy();
      copy.advancedNanos = nanoClock.getAsLong();
      copies.put(follower, copy);
    }
    copy.snapshotIndex = index;
    copy.caughtUp = false;
    copy.requests = requests;
    copy.requestsSeen = 0;
    publish();
  }

  /** Whether no follower is catching up. Takes no lock. */
  public boolean isIdle() {
    return copies.isEmpty();
  }

  /** The log of {@code follower} matches the leader's up to {@code index}. */
  public synchronized void acknowledged(String follower, long index) {
    Copy copy = copies.get(follower);
    if (copy != null && index > copy.acknowledged) {
      copy.acknowledged = index;
      copy.advancedNanos = nanoClock.getAsLong();
    }
  }

  /** Retains nothing for those of {@code followers} that still need entry {@code index}. */
  public synchronized void limitStandbys(Collection<String> followers, long index) {
    standbys = followers;
    standbyFloor = index;
  }

  /**
   * Decides anew; called several times a second.
   *
   * @param followers of this leader; none if it does not lead
   * @param learners those of them that have no vote: a pause before its promotion must not cost one
   *     a second copy
   * @param lastIndex of its log
   * @param diskShort whether its free disk space is below the alarm threshold
   */
  public synchronized void update(
      Collection<String> followers,
      Collection<String> learners,
      long lastIndex,
      boolean diskShort) {
    long now = nanoClock.getAsLong();
    long caughtUp = Math.min(roundIndex, lastIndex);
    if (now - roundNanos >= ROUND_NANOS) {
      roundNanos = now;
      roundIndex = lastIndex;
    }
    copies.keySet().retainAll(followers);
    for (Copy copy : copies.values()) {
      if (copy.acknowledged >= Math.max(caughtUp, copy.snapshotIndex)) {
        copy.caughtUp = true;
        copy.advancedNanos = now;
        copy.alarm = null;
      }
    }
    copies.forEach((follower, copy) -> update(follower, copy, now, diskShort));
    copies
        .entrySet()
        .removeIf(entry ->
            entry.getValue().caughtUp
                && !(entry.getValue().retained && learners.contains(entry.getKey())));
    publish();
  }

  private void update(String follower, Copy copy, long now, boolean diskShort) {
    long requests = copy.requests.getAsLong();
    if (requests > copy.requestsSeen) {
      copy.requestsSeen = requests;
      copy.begun = true;
      copy.advancedNanos = now;
    }
    Duration timeout = stallTimeout.orElseThrow();
    boolean outrun =
        standbys.contains(follower)
            && Math.max(copy.snapshotIndex, copy.acknowledged) < standbyFloor;
    boolean retained = !diskShort && !outrun && now - copy.advancedNanos < timeout.toNanos();
    // A snapshot is also offered to the former peer id of an emptied node, where nobody takes it.
    if (!retained && copy.begun && !copy.caughtUp && (copy.retained || copy.alarm == null)) {
      String node = nodeName.apply(follower);
      copy.alarm =
          "the leader gave up retaining its log for "
              + node
              + ", which may have to copy the group again: "
              + reason(node, diskShort, outrun);
      LOG.warn("{}: {}", group, copy.alarm);
    }
    copy.retained = retained;
  }

  private String reason(String node, boolean diskShort, boolean outrun) {
    if (diskShort) {
      return "the leader's free disk space is below disk.alarm-free; free some";
    }
    return outrun
        ? "the link to this standby is slower than the writes"
        : "the copy made no progress for "
            + stallTimeout.orElseThrow().toSeconds()
            + " s; check "
            + node;
  }

  private void publish() {
    retainFrom.accept(
        copies.values().stream()
            .filter(copy -> copy.retained)
            .mapToLong(copy -> Math.max(copy.snapshotIndex, copy.acknowledged))
            .min()
            .orElse(RetainedLog.NOTHING));
  }

  /** For how many followers that have not caught up yet the log is retained. */
  public synchronized long followers() {
    return copies.values().stream().filter(copy -> copy.retained && !copy.caughtUp).count();
  }

  /**
   * Whether a follower is still copying. A newer snapshot would have other files, so an interrupted
   * copy could use less of what it has. One that has requested nothing, such as a frozen process,
   * has nothing to lose.
   */
  public synchronized boolean postponesSnapshots() {
    return copies.values().stream()
        .anyMatch(copy -> copy.retained && copy.begun && copy.acknowledged < copy.snapshotIndex);
  }

  /** For whom the leader gave up, and why; until that follower has caught up or is removed. */
  public synchronized Optional<String> alarm() {
    List<String> alarms =
        copies.values().stream().map(copy -> copy.alarm).filter(Objects::nonNull).sorted().toList();
    return alarms.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", alarms));
  }
}
