package io.raftwood.bench.load;

/**
 * The requests of a connection that wait for their responses, the oldest first. Not thread-safe.
 */
final class InFlightRequests {
  private final long[] sentAt;
  private final long[] countedFrom;
  private int oldest;
  private int count;

  /** Holds up to {@code most} requests. */
  InFlightRequests(int most) {
    sentAt = new long[most];
    countedFrom = new long[most];
  }

  int count() {
    return count;
  }

  void clear() {
    count = 0;
  }

  /** Adds a request whose latency counts from {@code from}, by {@link System#nanoTime}. */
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

  /** Removes the oldest request, and returns the time from which its latency counts. */
  long remove() {
    long from = countedFrom[oldest];
    oldest = (oldest + 1) % sentAt.length;
    count--;
    return from;
  }
}
