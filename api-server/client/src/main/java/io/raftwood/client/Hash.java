package io.raftwood.client;

/** A table of fields with values. Thread-safe. */
public final class Hash extends Values {
  Hash(Session session, String name) {
    super(session, Table.hash(name));
  }

  /**
   * Adds to the field, which counts as 0 if it is missing, and returns the sum. An expiry stays.
   */
  public long increment(byte[] field, long amount) {
    return Long.parseLong(session.write(table.increment(field, amount)).text());
  }

  /** Like {@link #increment(byte[], long)}. */
  public long increment(String field, long amount) {
    return increment(Call.utf8(field), amount);
  }
}
