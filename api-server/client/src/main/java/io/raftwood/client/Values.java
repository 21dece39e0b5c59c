package io.raftwood.client;

/** Records that have values: the keys of a database, or the fields of a hash. Thread-safe. */
public abstract sealed class Values extends Records permits Database, Hash {
  Values(Session session, Table table) {
    super(session, table);
  }

  /** Stores the value, without an expiry. That of a hash's field must not be empty. */
  public void put(byte[] key, byte[] value) {
    put(key, value, WriteOptions.NONE);
  }

  /** Like {@link #put(byte[], byte[])}. */
  public void put(String key, String value) {
    put(Call.utf8(key), Call.utf8(value));
  }

  /** Like {@link #put(byte[], byte[])}. */
  public void put(String key, byte[] value) {
    put(Call.utf8(key), value);
  }

  /**
   * Stores the value as {@code options} say.
   *
   * @throws ConflictException if their condition does not hold
   */
  public void put(byte[] key, byte[] value, WriteOptions options) {
    write(key, table.put(key, value), options);
  }

  /** Like {@link #put(byte[], byte[], WriteOptions)}. */
  public void put(String key, String value, WriteOptions options) {
    put(Call.utf8(key), Call.utf8(value), options);
  }

  /** Like {@link #put(byte[], byte[], WriteOptions)}. */
  public void put(String key, byte[] value, WriteOptions options) {
    put(Call.utf8(key), value, options);
  }
}
