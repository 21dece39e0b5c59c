package io.raftwood.client;

import java.time.Duration;
import java.util.Optional;

/**
 * A database: its keys, and the way to its tables, trees, transactions and locks. A table's name
 * has 1 to 64 letters, digits and <code>_ : . { }</code>. It exists while it has records.
 * Thread-safe.
 */
public final class Database extends Values {
  Database(Session session) {
    super(session, Table.KEYS);
  }

  /** The hash of this name. */
  public Hash hash(String name) {
    return new Hash(session, name);
  }

  /** The set of this name. */
  public MemberSet set(String name) {
    return new MemberSet(session, name);
  }

  /** The sorted set of this name. */
  public ScoreSet sortedSet(String name) {
    return new ScoreSet(session, name);
  }

  /** The tree of this name, which {@link Tree#create} creates. */
  public Tree tree(String name) {
    return new Tree(session, name);
  }

  /** An empty transaction. */
  public Transaction txn() {
    return new Transaction(session);
  }

  /**
   * Acquires the lock with the key {@code key}, and waits for as long as another has it.
   *
   * @param ttl how long the lock outlives a holder that has died, rounded up to seconds
   * @throws OutcomeUnknownException if no node told the outcome. The caller does not hold the lock:
   *     if it was acquired, the client releases it
   */
  public Lock lock(String key, Duration ttl) {
    return tryLock(key, ttl, Duration.ofNanos(Long.MAX_VALUE)).orElseThrow();
  }

  /**
   * Like {@link #lock}, but gives up if another still has it after {@code wait}, which may be 0.
   */
  public Optional<Lock> tryLock(String key, Duration ttl, Duration wait) {
    return Lock.acquire(this, key, ttl, wait);
  }
}
