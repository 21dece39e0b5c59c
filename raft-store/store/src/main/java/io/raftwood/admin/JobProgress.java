package io.raftwood.admin;

import io.raftwood.raft.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/**
 * The progress of a check or snapshot over many replicas, and how long each of them is waited for.
 * Thread-safe.
 */
public final class JobProgress {
  private final Supplier<Deadline> deadlines;
  private final boolean open;
  private final Map<String, Replica> pending = new ConcurrentSkipListMap<>();
  private volatile boolean cancelled;

  /**
   * A replica that has not finished.
   *
   * @param bytes how much of it has been read; 0 if that is not known
   */
  public record Replica(String group, String node, long bytes) {}

  private JobProgress(Supplier<Deadline> deadlines, boolean open) {
    this.deadlines = deadlines;
    this.open = open;
  }

  /** For work that must end by {@code deadline}, such as that of one request. */
  public static JobProgress until(Deadline deadline) {
    return new JobProgress(() -> deadline, false);
  }

  /** For work without a time limit. A replica that stalls for {@code timeout} is given up. */
  public static JobProgress whileAdvancing(Duration timeout) {
    return new JobProgress(() -> Deadline.after(timeout), true);
  }

  /** By when a replica that has advanced just now must advance again. */
  public Deadline nextDeadline() {
    return deadlines.get();
  }

  /** Whether the work as a whole has no time limit. */
  public boolean isOpenEnded() {
    return open;
  }

  /** Records that a replica is in progress and has read {@code bytes}. */
  public void update(String group, String node, long bytes) {
    pending.put(key(group, node), new Replica(group, node, bytes));
  }

  /** Notes that a replica has finished or was given up. */
  public void finish(String group, String node) {
    pending.remove(key(group, node));
  }

  private static String key(String group, String node) {
    return group + " " + node;
  }

  /** The unfinished replicas, ordered by group and node. */
  public List<Replica> pending() {
    return List.copyOf(pending.values());
  }

  /** Signals that no client waits for the result any more. */
  public void cancel() {
    cancelled = true;
  }

  public boolean isCancelled() {
    return cancelled;
  }
}
