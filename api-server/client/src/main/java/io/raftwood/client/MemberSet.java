package io.raftwood.client;

/** A table of members, which are the keys of its records. Thread-safe. */
public final class MemberSet extends Records {
  MemberSet(Session session, String name) {
    super(session, Table.set(name));
  }

  /** Adds the member, without an expiry. */
  public void add(byte[] member) {
    add(member, WriteOptions.NONE);
  }

  /** Like {@link #add(byte[])}. */
  public void add(String member) {
    add(Call.utf8(member));
  }

  /**
   * Adds the member as {@code options} say.
   *
   * @throws ConflictException if their condition does not hold
   */
  public void add(byte[] member, WriteOptions options) {
    write(member, table.add(member), options);
  }

  /** Like {@link #add(byte[], WriteOptions)}. */
  public void add(String member, WriteOptions options) {
    add(Call.utf8(member), options);
  }
}
