package io.raftwood.server.client.access;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.UserRecord;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Login throttling: after a few wrong passwords for a user from a client, each next one has to wait
 * longer. Other users of that client, and other clients of that user, do not wait. A program that
 * repeats one wrong password is no guesser: it is rejected again without a check. Thread-safe.
 */
final class WrongPasswords {
  private static final int REMEMBERED_MAX = 4096;

  /** People mistype. */
  private static final int FREE_TRIES = 5;

  private static final long PAUSE_SECONDS_MAX = 60;
  private static final long FORGOTTEN_NANOS = TimeUnit.MINUTES.toNanos(15);

  private final LongSupplier nanos;
  private final Map<Guesser, Tries> tries = new Newest<>();
  private final Map<Bytes, Optional<UserRecord>> known = new Newest<>();

  /** Takes the time from {@code nanos}. */
  WrongPasswords(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /**
   * The client and user name of an attempt.
   *
   * @param client see {@link ClientNetwork}
   * @param user the name that is given, whether there is such a user or not
   */
  record Guesser(Bytes client, String user) {}

  /**
   * The failed attempts of one guesser.
   *
   * @param next the earliest time of the next try
   */
  private record Tries(int count, long next) {}

  /** Whether the header with this digest was wrong already, with the user as it is now. */
  synchronized boolean isKnown(Bytes digest, Optional<UserRecord> user) {
    return user.equals(known.get(digest));
  }

  /** Counts an attempt and returns 0, or returns the seconds to wait without counting it. */
  synchronized long begin(Guesser guesser) {
    long now = nanos.getAsLong();
    Tries before = tries.getOrDefault(guesser, new Tries(0, now));
    long wait = before.next() - now;
    if (wait > 0) {
      return TimeUnit.NANOSECONDS.toSeconds(wait) + 1;
    }
    int count = -wait > FORGOTTEN_NANOS ? 1 : before.count() + 1;
    tries.remove(guesser);
    tries.put(guesser, new Tries(count, now + TimeUnit.SECONDS.toNanos(pause(count))));
    return 0;
  }

  private static long pause(int count) {
    return count < FREE_TRIES
        ? 0
        : Math.min(PAUSE_SECONDS_MAX, 1L << Math.min(count - FREE_TRIES, 6));
  }

  /** The try was wrong. */
  synchronized void wrong(Bytes digest, Optional<UserRecord> user) {
    known.put(digest, user);
  }

  /** The try was right. */
  synchronized void right(Guesser guesser) {
    tries.remove(guesser);
  }

  /** Takes back an attempt whose check could not run. */
  synchronized void undone(Guesser guesser) {
    tries.computeIfPresent(
        guesser, (same, counted) -> new Tries(counted.count() - 1, nanos.getAsLong()));
  }

  /** Forgets the oldest entry when there are too many. */
  private static final class Newest<K, V> extends LinkedHashMap<K, V> {
    private static final long serialVersionUID = 1L;

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
      return size() > REMEMBERED_MAX;
    }
  }
}
