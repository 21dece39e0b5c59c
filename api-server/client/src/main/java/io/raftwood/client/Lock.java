package io.raftwood.client;

import io.raftwood.client.transport.DataPolicy;
import io.raftwood.client.transport.Request;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * A lock that renews itself until it is closed. It is a key with a random value and an expiry. It
 * is neither reentrant nor fair, and belongs to no thread. Thread-safe.
 *
 * <p>A holder that is paused or cut off can lose it at any moment, before it can know. So make each
 * write depend on {@link #held}, and give other systems the {@link #fencingToken}.
 */
public final class Lock implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMillis(100);

  /**
   * The holder counts on this much of the time to live, since clock rates may differ by a tenth.
   */
  private static final double TRUSTED = 0.9;

  private final Database database;
  private final Nodes nodes;
  private final String key;
  private final Duration ttl;

  /** Renewals change the revision, so this tells one holder from the next. */
  private final String value = UUID.randomUUID().toString();

  private final CompletableFuture<Void> lost = new CompletableFuture<>();
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile long fencingToken;

  /** When the last request that has set the expiry was first sent, by {@link System#nanoTime}. */
  private volatile long renewedAt;

  private Lock(Database database, String key, Duration ttl) {
    this.database = database;
    this.nodes = database.session.nodes();
    this.key = key;
    this.ttl = Duration.ofSeconds(Call.seconds(ttl));
  }

  static Optional<Lock> acquire(Database database, String key, Duration ttl, Duration wait) {
    long start = System.nanoTime();
    while (true) {
      Lock lock = new Lock(database, key, ttl);
      if (lock.acquireOnce()) {
        lock.nodes.register(lock, lock::lose);
        // Busy virtual threads of the application could hold up another one.
        Thread.ofPlatform().daemon().name("raftwood-lock").start(lock::keep);
        return Optional.of(lock);
      }
      // Waiters only read, so that they add nothing to the log.
      do {
        Duration left = wait.minus(since(start));
        if (!left.isPositive()) {
          return Optional.empty();
        }
        lock.pause(least(left, PAUSE.plusMillis(ThreadLocalRandom.current().nextInt(-50, 50))));
      } while (database.contains(key));
    }
  }

  private boolean acquireOnce() {
    Transaction acquisition =
        database
            .txn()
            .when(Condition.key(key).negate())
            .then(Op.put(key, value).expiresIn(ttl), Op.get(key));
    Request request = acquisition.request();
    renewedAt = System.nanoTime();
    try {
      Transaction.Outcome outcome = acquisition.commit(request, nodes.timeout());
      if (!outcome.succeeded()) {
        return false;
      }
      fencingToken = outcome.results().getLast().revision();
      // After a failover, the response may have taken most of the time to live.
      return untilRenewal().isPositive() || renew(nodes.timeout());
    } catch (RaftwoodException e) {
      if (fencingToken > 0 || e instanceof OutcomeUnknownException) {
        Thread.ofVirtual().name("raftwood-lock").start(() -> settle(acquisition, request));
      }
      throw e;
    }
  }

  /**
   * Undoes an acquisition that nobody will use. It is repeated under its idempotency key first, so
   * that no late copy can take effect after the release.
   */
  private void settle(Transaction acquisition, Request request) {
    // Such a copy is recognized for ten minutes, and both limits together stay within them.
    while (since(renewedAt).compareTo(DataPolicy.TIMEOUT_MAX) < 0) {
      try {
        acquisition.commit(request, nodes.timeout());
        release(nodes.timeout());
        return;
      } catch (RefusedException | IllegalStateException _) {
        // The client is closed, or may not write. The key expires by itself.
        return;
      } catch (RaftwoodException _) {
        pause(Duration.ofSeconds(1));
      }
    }
  }

  /** Renews the lock until it is closed or lost. */
  private void keep() {
    try {
      boolean kept = true;
      while (kept && !pause(Collections.max(List.of(PAUSE, untilRenewal())))) {
        kept = isHeld() && mayStillHold();
      }
    } finally {
      lose();
    }
  }

  private boolean mayStillHold() {
    try {
      return renew(least(nodes.timeout(), validity()));
    } catch (RaftwoodException | IllegalStateException _) {
      return true;
    }
  }

  private boolean renew(Duration limit) {
    Transaction renewal = database.txn().when(held()).then(Op.expire(key, ttl));
    long sent = System.nanoTime();
    boolean renewed = renewal.commit(renewal.request(), limit).succeeded();
    if (renewed) {
      renewedAt = sent;
    }
    return renewed;
  }

  private void release(Duration limit) {
    Transaction release = database.txn().when(held()).then(Op.delete(key));
    release.commit(release.request(), limit);
  }

  private void lose() {
    if (closed.getCount() > 0) {
      lost.complete(null);
      close();
    }
  }

  /** The condition that this holder still has the lock, which the cluster checks. */
  public Condition held() {
    return Condition.key(key).hasValue(value);
  }

  /** The revision of the acquisition. Every later holder's is greater. */
  public long fencingToken() {
    return fencingToken;
  }

  /** False once the lock is closed or lost, or may have expired because renewals have failed. */
  public boolean isHeld() {
    return closed.getCount() > 0 && !lost.isDone() && validity().isPositive();
  }

  /**
   * Runs {@code action} when the lock is lost in any other way than by {@link #close}, or at once
   * if it already is. It must not block.
   */
  public void onLost(Runnable action) {
    lost.thenRun(action);
  }

  /** Releases the lock unless another has it by now. If no node responds, it is left to expire. */
  @Override
  public void close() {
    if (closed.getCount() == 0) {
      return;
    }
    closed.countDown();
    nodes.forget(this);
    boolean interrupted = Thread.interrupted();
    try {
      release(least(nodes.timeout(), ttl));
    } catch (RaftwoodException | IllegalStateException _) {
      // Thrown here, it could be taken for the failure of a write under the lock.
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Waits, and returns whether the lock is closed. */
  private boolean pause(Duration time) {
    try {
      return closed.await(TimeUnit.NANOSECONDS.convert(time), TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      throw UnavailableException.interrupted();
    }
  }

  private Duration untilRenewal() {
    return ttl.dividedBy(3).minus(since(renewedAt));
  }

  private Duration validity() {
    return Duration.ofMillis((long) (ttl.toMillis() * TRUSTED)).minus(since(renewedAt));
  }

  private static Duration since(long nanoTime) {
    return Duration.ofNanos(System.nanoTime() - nanoTime);
  }

  private static Duration least(Duration one, Duration other) {
    return Collections.min(List.of(one, other));
  }
}
