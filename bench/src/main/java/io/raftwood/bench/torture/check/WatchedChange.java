package io.raftwood.bench.torture.check;

/**
 * A change as a watcher saw it, or as the client that made it expects it to be seen.
 *
 * @param what operation, kind, table and name, after {@code =} the value
 * @param version the record's; {@link #ANY} if it has none, or it is unknown
 */
public record WatchedChange(String what, long version) {
  /** No version. */
  public static final long ANY = 0;

  /** Marks a gap: the server had discarded these changes, and told the watcher so. */
  public static final WatchedChange GONE = new WatchedChange("gone", ANY);

  private static final String PUT = "put ";

  /** Whether both can be the same change. */
  boolean matches(WatchedChange other) {
    return what.equals(other.what)
        && (version == ANY || other.version == ANY || version == other.version);
  }

  /** Whether the record exists after this change. */
  boolean isPut() {
    return what.startsWith(PUT);
  }

  /** Kind, table and name of the record. */
  String record() {
    int begin = what.indexOf(' ') + 1;
    int end = what.indexOf('=');
    return what.substring(begin, end < 0 ? what.length() : end);
  }

  @Override
  public String toString() {
    return version == ANY ? what : what + " (version " + version + ")";
  }
}
