package io.raftwood.top;

/** What some requests have cost: their bytes in both directions, and their time. */
public record Cost(long requests, long bytesIn, long bytesOut, long nanos) {
  static final Cost NONE = new Cost(0, 0, 0, 0);

  /** What costs are ranked by. */
  public enum Measure {
    REQUESTS,
    BYTES,
    TIME;

    long of(Cost cost) {
      return switch (this) {
        case REQUESTS -> cost.requests;
        case BYTES -> cost.bytesIn + cost.bytesOut;
        case TIME -> cost.nanos;
      };
    }
  }

  /** That of a sampled request, which stands for {@code weight} like it. */
  public static Cost weighted(long weight, long bytesIn, long bytesOut, long nanos) {
    return new Cost(weight, weight * bytesIn, weight * bytesOut, weight * nanos);
  }

  Cost plus(Cost other) {
    return new Cost(
        requests + other.requests,
        bytesIn + other.bytesIn,
        bytesOut + other.bytesOut,
        nanos + other.nanos);
  }
}
