package io.raftwood.bench.load;

/** The requests of a connection that wait for their answers, the oldest first. Not thread-safe. */
final class InFlightRequests {
  private final long[] sentAt;
  private final long[] countedFrom;
  private int oldest;
  private int count;

  /** Room for {@code most} at once. */
  InFlightRequests(int most) {
    sentAt = new long[most];
    countedFrom = new long[most];
  }

  /** How many there are. */
  int count() {
    return count;
  }

  /** Forgets them. */
  void clear() {
    count = 0;
  }

  /** One was sent, and its latency counts from {@code from}, by {@link System#nanoTime}. */
  void add(long sent, long from) {
    int place = (oldest + count) % sentAt.length;
    sentAt[place] = sent;
    countedFrom[place] = from;
    count++;
  }

  /** When the oldest was sent; there is one. */
  long oldestSentAt() {
    return sentAt[oldest];
  }

  /** The oldest was answered; from when its latency counts. */
  long remove() {
    long from = countedFrom[oldest];
    oldest = (oldest + 1) % sentAt.length;
    count--;
    return from;
  }
}
