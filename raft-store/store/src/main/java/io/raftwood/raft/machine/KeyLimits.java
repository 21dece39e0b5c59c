package io.raftwood.raft.machine;

import java.util.List;

/**
 * The sizes above which a command may not make a key grow: the limits of whole databases. Such a
 * key could never fit, and eviction would remove all others for it.
 *
 * @param bytes by database, 0 = no limit; empty if none has one
 * @param database the one that the command is in
 */
public record KeyLimits(List<Long> bytes, int database) {
  public static final KeyLimits NONE = new KeyLimits(List.of(), 0);

  /** Ends a command in the middle. Whoever gave it the limits has to undo its changes. */
  public static final class ExceededException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int database;

    private ExceededException(int database) {
      super("a key above the limit of its database", null, false, false);
      this.database = database;
    }

    public int database() {
      return database;
    }
  }

  public boolean isNone() {
    return bytes.isEmpty();
  }

  /** For a command in another database. */
  public KeyLimits in(int other) {
    return isNone() ? this : new KeyLimits(bytes, other);
  }

  /** Whether the database can hold a key whose name and value have {@code size} bytes. */
  public boolean fits(long size) {
    return isNone() || bytes.get(database) == 0 || size <= bytes.get(database);
  }

  /**
   * Checks a change of a key's size. A key from before the limit may still shrink.
   *
   * @throws ExceededException when it grows, and does not fit
   */
  public void check(long before, long after) {
    if (after > before && !fits(after)) {
      throw new ExceededException(database);
    }
  }
}
