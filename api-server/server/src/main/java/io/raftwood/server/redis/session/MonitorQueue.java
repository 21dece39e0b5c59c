package io.raftwood.server.redis.session;

import io.raftwood.memory.MemoryPlan;
import java.util.ArrayDeque;
import java.util.Deque;

/** The lines of {@code MONITOR} that wait for one client. Thread-safe. */
public final class MonitorQueue {
  /** Monitors share their lines and keep the newest, so this bounds the text of all together. */
  private static final long BYTES_MAX = MemoryPlan.MONITOR_LINES.bytes();

  private static final int LINE_OVERHEAD = 64;

  private final Deque<String> lines = new ArrayDeque<>();
  private final Runnable wake;
  private final Runnable ended;
  private long bytes;

  MonitorQueue(Runnable wake, Runnable ended) {
    this.wake = wake;
    this.ended = ended;
  }

  /** Queues {@code line}; false if the client is too far behind. */
  public synchronized boolean offer(String line) {
    if (bytes > BYTES_MAX) {
      return false;
    }
    lines.add(line);
    bytes += line.length() + LINE_OVERHEAD;
    if (lines.size() == 1) {
      wake.run();
    }
    return true;
  }

  synchronized int size() {
    return lines.size();
  }

  synchronized String take() {
    String line = lines.remove();
    bytes -= line.length() + LINE_OVERHEAD;
    return line;
  }

  void close() {
    ended.run();
  }
}
