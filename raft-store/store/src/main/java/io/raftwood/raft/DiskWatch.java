package io.raftwood.raft;

import io.raftwood.peer.NodeAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * Times a node's disk writes while they are in progress, and holds the verdict on a stall. Replicas
 * read it where they send, so no method waits or takes a lock.
 */
public final class DiskWatch {
  /** A longer gap between two ticks is a pause of the process, for which the disk is not blamed. */
  private static final Duration STEP_MAX = Duration.ofSeconds(1);

  /** Two ticks: the quickest write can span one. */
  private static final Duration SLOW = Duration.ofMillis(500);

  /** The throughput of a slow disk: 5 MB/s. */
  private static final long NANOS_PER_BYTE = 200;

  private final Set<Write> writes = ConcurrentHashMap.newKeySet();
  private volatile long nanos;
  private volatile Duration waiting = Duration.ZERO;
  private volatile Duration latency = Duration.ZERO;
  private long latencyNanos;
  private volatile Verdict verdict = new Verdict(false, Set.of());

  /**
   * Whether the disk has stalled.
   *
   * @param sounder the nodes that are up and have a much faster disk; empty without a stall
   */
  public record Verdict(boolean stalled, Set<NodeAddress> sounder) {
    /** Whether the sounder nodes can elect one of {@code voters} without this node. */
    public boolean hasSounderMajority(List<PeerId> voters) {
      long sound =
          voters.stream()
              .filter(voter -> sounder.contains(new NodeAddress(voter.host(), voter.port())))
              .count();
      return 2 * sound > voters.size();
    }
  }

  /** Compared by identity: two writes may be alike. */
  private static final class Write {
    final long begunNanos;
    final long bytes;

    Write(long begunNanos, long bytes) {
      this.begunNanos = begunNanos;
      this.bytes = bytes;
    }
  }

  /** Runs {@code write}, which writes and syncs so many {@code bytes}, and returns its result. */
  public boolean time(long bytes, BooleanSupplier write) {
    Write begun = new Write(nanos, bytes);
    writes.add(begun);
    try {
      return write.getAsBoolean();
    } finally {
      writes.remove(begun);
    }
  }

  /**
   * Lets the writes age by the time that has {@code elapsed}. For one thread.
   *
   * @param memory for how long {@link #latency} remembers a slow write
   */
  public void tick(Duration elapsed, Duration memory) {
    long now = nanos + Math.min(elapsed.toNanos(), STEP_MAX.toNanos());
    nanos = now;
    long begun = writes.stream().mapToLong(write -> write.begunNanos).min().orElse(now);
    waiting = Duration.ofNanos(now - begun);
    if (waiting.compareTo(latency) >= 0 || now - latencyNanos > memory.toNanos()) {
      latency = waiting;
      latencyNanos = now;
    }
  }

  /** How long the oldest write in progress has waited. */
  public Duration waiting() {
    return waiting;
  }

  /** What a slow disk needs for all writes in progress: a small one may queue behind the others. */
  public Duration allowance() {
    return Duration.ofNanos(NANOS_PER_BYTE * writes.stream().mapToLong(write -> write.bytes).sum());
  }

  /** The longest recent {@link #waiting}. */
  public Duration latency() {
    return latency;
  }

  /** Whether a checkpoint, which syncs about a dozen times, would stop apply for seconds. */
  public boolean isSlow() {
    return latency.compareTo(SLOW) >= 0;
  }

  public Verdict verdict() {
    return verdict;
  }

  public void conclude(Verdict reached) {
    verdict = reached;
  }
}
