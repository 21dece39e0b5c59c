package io.raftwood.bench.torture.timeline;

import java.time.Duration;

/**
 * A scheduling-delay monitor: a thread that sleeps for a few milliseconds at a time. If it wakes up
 * late, whatever was slow meanwhile may also have waited for a CPU.
 */
public final class WakeUps implements AutoCloseable {
  private static final Duration PERIOD = Duration.ofMillis(5);

  private final Thread thread = new Thread(this::watch, "wake-ups");
  private volatile long longest;
  private volatile boolean closed;

  private WakeUps() {}

  public static WakeUps watched() {
    WakeUps watch = new WakeUps();
    watch.thread.setDaemon(true);
    watch.thread.start();
    return watch;
  }

  /** The longest delay until now. */
  public Duration longestDelay() {
    return Duration.ofNanos(longest);
  }

  /** Stops the thread, without waiting for it. */
  @Override
  public void close() {
    closed = true;
  }

  private void watch() {
    long last = System.nanoTime();
    while (!closed) {
      Waits.pause(PERIOD);
      long now = System.nanoTime();
      longest = Math.max(longest, now - last - PERIOD.toNanos());
      last = now;
    }
  }
}
