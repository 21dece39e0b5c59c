package io.raftwood.bench.wire;

/**
 * A mix of two operations.
 *
 * @param first what {@code percent} of the requests do
 * @param second what the others do
 * @param percent 0..100
 */
public record LoadMix(LoadOperation first, LoadOperation second, int percent) {
  /** Nine puts to one range scan. */
  public static final LoadMix PUT_RANGE = new LoadMix(LoadOperation.PUT, LoadOperation.RANGE, 90);

  /** Puts and gets. */
  public static LoadMix records(int putPercent) {
    return new LoadMix(LoadOperation.PUT, LoadOperation.GET, putPercent);
  }

  /** One operation alone; a put or a get is the same as its share of {@link #records}. */
  public static LoadMix only(LoadOperation operation) {
    return switch (operation) {
      case PUT -> records(100);
      case GET -> records(0);
      default -> new LoadMix(operation, operation, 100);
    };
  }

  /** The operation for a number of 0..99 that was drawn. */
  public LoadOperation operation(int drawn) {
    return drawn < percent ? first : second;
  }

  /** How many commands one request has. */
  public int commands() {
    return first.commands();
  }

  /** Whether it works on a tree. */
  public boolean ofTree() {
    return first.ofTree();
  }

  /** Whether the keys must be there before: what only writes makes its own. */
  public boolean needsKeys() {
    return ofTree() || first.preloading() != first || percent < 100;
  }

  /** The operation that preloads a key. */
  public LoadOperation preloading() {
    return first.preloading();
  }

  public String text() {
    if (equals(PUT_RANGE)) {
      return "put-range";
    }
    boolean records = first == LoadOperation.PUT;
    return records ? percent + " % put" : first.token();
  }
}
