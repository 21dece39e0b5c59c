package io.raftwood.raft.jraft.patch;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs once that a peer is unreachable, seldom that it still is, and once that it is back: JRaft
 * 1.4.1 and Bolt 1.6.12 log every attempt to reach it, with a stack trace. Thread-safe.
 */
final class Reachability {
  /** For all clients of this process, which reach the same peers. */
  static final Reachability OF_PEERS;

  static {
    Logger log = LoggerFactory.getLogger(Reachability.class);
    OF_PEERS = new Reachability(System::nanoTime, log::warn);
  }

  /** Long enough for a node to restart without being reported. */
  static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(3);

  static final long REMINDER_NANOS = TimeUnit.MINUTES.toNanos(30);

  private final LongSupplier nanoClock;
  private final Consumer<String> log;
  private final Map<String, Peer> peers = new ConcurrentHashMap<>();

  Reachability(LongSupplier nanoClock, Consumer<String> log) {
    this.nanoClock = nanoClock;
    this.log = log;
  }

  Peer peer(String address) {
    return peers.computeIfAbsent(address, Peer::new);
  }

  final class Peer {
    private final String address;
    private volatile boolean silent;
    private long sinceNanos;
    private long toldNanos;
    private boolean told;

    private Peer(String address) {
      this.address = address;
    }

    /** Called for every reply from the peer. */
    void replied() {
      if (silent) {
        endSilence();
      }
    }

    private synchronized void endSilence() {
      if (silent && told) {
        log.accept(address + " is reachable again after " + seconds() + " s");
      }
      silent = false;
      told = false;
    }

    /** An attempt to reach it failed, and {@code why}. */
    synchronized void failed(String why) {
      long now = nanoClock.getAsLong();
      if (!silent) {
        silent = true;
        sinceNanos = now;
      } else if (!told && now - sinceNanos >= PATIENCE_NANOS) {
        told = true;
        toldNanos = now;
        log.accept(address + " is unreachable: " + why);
      } else if (told && now - toldNanos >= REMINDER_NANOS) {
        toldNanos = now;
        log.accept(address + " has been unreachable for " + seconds() + " s: " + why);
      }
    }

    private long seconds() {
      return TimeUnit.NANOSECONDS.toSeconds(nanoClock.getAsLong() - sinceNanos);
    }
  }
}
