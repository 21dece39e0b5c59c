package io.raftwood.memory;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A memory budget in bytes. A {@linkplain #part part} has a limit of its own, and counts in its
 * account too. Thread-safe, never blocks.
 */
public final class ByteBudget {
  /** Requests up to this size may overdraw the budget. */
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

  /** A budget of at most {@code most} bytes within this one. */
  public ByteBudget part(long most) {
    return new ByteBudget(most, Optional.of(this));
  }

  /** The budget that this one is a part of; else itself. */
  public ByteBudget account() {
    return account.orElse(this);
  }

  /** Acquires {@code bytes} if they are available; the caller must {@link #release} them. */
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
   * Like {@link #tryAcquire(long)}, for a request that will then hold {@code whole} bytes. Up to 64
   * KiB it may exceed the limit by an eighth, however full the account is: otherwise a few large,
   * slow requests or replies would block all others.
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

  /** Releases acquired bytes. */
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

  /** Like {@link #tryAcquire(long)}, but a sole holder may exceed the limit and the account. */
  public boolean tryAcquireLarge(long bytes) {
    return tryAcquire(bytes) || used.compareAndSet(0, bytes) && charged(bytes);
  }

  /** Acquires {@code bytes} even beyond the limit. */
  public void acquire(long bytes) {
    used.addAndGet(bytes);
    charged(bytes);
  }

  /** Acquires {@code bytes} even beyond the limit, or releases them if they are negative. */
  public void adjust(long bytes) {
    if (bytes > 0) {
      acquire(bytes);
    } else {
      release(-bytes);
    }
  }

  /**
   * Whether the account exceeds its limit by more than an eighth, the allowance for memory that
   * cannot be refused. Then only closing connections helps.
   */
  public boolean isOverdrawn() {
    return account().used() > account().overdraft();
  }

  /** Whether {@code bytes} more would use over half of that allowance. */
  public boolean isNearlyOverdrawnBy(long bytes) {
    return account().used() + bytes > (account().limit + account().overdraft()) / 2;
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
