package io.raftwood.server.client;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Bytes that may be held at one time. A {@linkplain #part part} has a limit of its own, and counts
 * in its account too. Thread-safe, never blocks.
 */
public final class ByteBudget {
  /** Requests up to this length are served however little memory is left. */
  public static final int SHORT_BYTES = 64 << 10;

  private final long limit;
  private final Optional<ByteBudget> account;
  private final AtomicLong used = new AtomicLong();

  /** A budget of {@code limit} bytes. */
  public ByteBudget(long limit) {
    this(limit, Optional.empty());
  }

  private ByteBudget(long limit, Optional<ByteBudget> account) {
    this.limit = limit;
    this.account = account;
  }

  /**
   * The account of all that clients make a node keep. The rest of the heap is for caches, and for
   * replicating and applying the largest entry.
   */
  public static ByteBudget ofHeap(long heapBytes) {
    return new ByteBudget(heapBytes / 8 * 3);
  }

  /** A budget of at most {@code most} bytes within this one. */
  public ByteBudget part(long most) {
    return new ByteBudget(most, Optional.of(this));
  }

  /** The budget that this one is a part of; else itself. */
  public ByteBudget account() {
    return account.orElse(this);
  }

  /** Takes {@code bytes}, if they are there; what was taken must be {@link #release}d. */
  public boolean tryAcquire(long bytes) {
    if (!tryAcquireUpTo(limit, bytes)) {
      return false;
    }
    if (account.isPresent() && !account.get().tryAcquire(bytes)) {
      used.addAndGet(-bytes);
      return false;
    }
    return true;
  }

  /**
   * As {@link #tryAcquire} for a request that has {@code whole} then. Up to 64 KiB it may take of
   * an eighth more than the limit, however full the account is: else a few long requests or replies
   * that move slowly keep out all others.
   */
  public boolean tryAcquire(long bytes, long whole) {
    if (whole > SHORT_BYTES) {
      return tryAcquire(bytes);
    }
    return tryAcquireUpTo(overdraft(), bytes) && charged(bytes);
  }

  private long overdraft() {
    return limit + limit / 8;
  }

  private boolean tryAcquireUpTo(long most, long bytes) {
    long before = used.get();
    while (before + bytes <= most) {
      if (used.compareAndSet(before, before + bytes)) {
        return true;
      }
      before = used.get();
    }
    return false;
  }

  private boolean charged(long bytes) {
    if (account.isPresent()) {
      account.get().acquire(bytes);
    }
    return true;
  }

  /** Whether at most half is taken, and the account is not spent. */
  public boolean isHalfFree() {
    return used.get() <= limit / 2 && account().used() <= account().limit;
  }

  /** Gives back what {@link #tryAcquire} took. */
  public void release(long bytes) {
    if (bytes == 0) {
      return;
    }
    if (used.addAndGet(-bytes) < 0) {
      throw new IllegalStateException("released more than was acquired");
    }
    if (account.isPresent()) {
      account.get().release(bytes);
    }
  }

  /** Bytes held now. */
  public long used() {
    return used.get();
  }

  /** Bytes that may be held. */
  public long limit() {
    return limit;
  }

  /** As {@link #tryAcquire}; one alone may have more than the limit, or than the account has. */
  public boolean tryAcquireLarge(long bytes) {
    return tryAcquire(bytes) || used.compareAndSet(0, bytes) && charged(bytes);
  }

  /** Takes {@code bytes} even if they are not there. */
  public void acquire(long bytes) {
    used.addAndGet(bytes);
    charged(bytes);
  }

  /**
   * Whether more is taken than even what cannot be refused may take: an eighth more than the
   * account has. Then only closing connections helps.
   */
  public boolean isOverdrawn() {
    return account().used() > account().overdraft();
  }

  /** Whether {@link #tryAcquireLarge} would succeed now. */
  public boolean hasCapacity(long bytes) {
    long now = used.get();
    return now == 0 || now + bytes <= limit && account().used() + bytes <= account().limit;
  }

  /** Whether at most a quarter is taken. */
  public boolean isMostlyFree() {
    return used.get() <= limit / 4;
  }
}
