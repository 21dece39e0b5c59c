package io.raftwood.storage;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * A reference count for a closeable resource, so that it is freed only after its last use. Every
 * tablet uses one to keep the promise of {@link Tablet} about closing.
 *
 * <p>Thread-safe. {@link #enter} and {@link #leave} cost one atomic operation each.
 */
public final class UseGate {
  private static final long SHUT = Long.MIN_VALUE;

  private final Supplier<? extends RuntimeException> refusal;

  /** The number of active uses; after {@link #shut}, that number plus {@link #SHUT}. */
  private final AtomicLong uses = new AtomicLong();

  private final AtomicBoolean shut = new AtomicBoolean();

  /** An open gate; once it is shut, {@link #enter} throws what {@code refusal} makes. */
  public UseGate(Supplier<? extends RuntimeException> refusal) {
    this.refusal = refusal;
  }

  /**
   * Begins a use; {@link #leave} must follow exactly once. When the gate was shut it throws what
   * the constructor was given, and nothing has begun.
   */
  public void enter() {
    if (uses.incrementAndGet() < 0) {
      leave();
      throw refusal.get();
    }
  }

  /** Begins another use while the caller holds one; never refused. */
  public void share() {
    uses.incrementAndGet();
  }

  /** Ends a use. */
  public void leave() {
    if (uses.decrementAndGet() == SHUT) {
      synchronized (this) {
        notifyAll();
      }
    }
  }

  /**
   * Refuses new uses and waits until active ones have ended. An interrupt does not end the waiting
   * (what is freed under a reader's feet crashes the process); the flag is kept.
   *
   * @return whether this call was the first, whose caller has to free what the gate guards
   */
  public boolean shut() {
    if (!shut.compareAndSet(false, true)) {
      return false;
    }
    uses.addAndGet(SHUT);
    boolean interrupted = false;
    synchronized (this) {
      while (uses.get() != SHUT) {
        try {
          wait();
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return true;
  }
}
