package io.raftwood.peer;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Logs why a connection or a request was refused, at most once a minute for each peer, since peers
 * retry several times a second. Thread-safe.
 */
public final class RefusalLog {
  static final long EVERY_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** Strangers may have many addresses. */
  private static final int PEERS_MAX = 1000;

  private final LongSupplier nanoClock;
  private final Consumer<String> log;
  private final Map<String, Long> toldNanos = new LinkedHashMap<>();

  public RefusalLog(LongSupplier nanoClock, Consumer<String> log) {
    this.nanoClock = nanoClock;
    this.log = log;
  }

  /** Logs {@code sentence} unless something was said of {@code peer} within the last minute. */
  public void tell(String peer, String sentence) {
    long now = nanoClock.getAsLong();
    synchronized (this) {
      Long last = toldNanos.get(peer);
      if (last != null && now - last < EVERY_NANOS) {
        return;
      }
      toldNanos.remove(peer);
      toldNanos.put(peer, now);
      if (toldNanos.size() > PEERS_MAX) {
        toldNanos.remove(toldNanos.keySet().iterator().next());
      }
    }
    log.accept(sentence);
  }
}
