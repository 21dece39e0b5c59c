package io.raftwood.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;

/**
 * A command or query of records or trees, for one of the databases 1 to 15; see {@code
 * docs/internals/formats}.
 *
 * @param inner encoded as for database 0
 */
public record DatabasePayload(int database, Bytes inner) {
  private static final int FORMAT = 1;
  private static final int HEADER_BYTES = 2;

  /** The family that runs the payloads of {@code family} in a database other than 0. */
  public static int familyOf(int family) {
    if (family != Family.KV.id() && family != Family.TREE.id()) {
      throw new IllegalArgumentException("family " + family + " has no databases");
    }
    return (family == Family.KV.id() ? Family.DATABASE_KV : Family.DATABASE_TREE).id();
  }

  /** {@code query}, of records or trees, for {@code database}, which may be 0. */
  public static Query wrap(int database, Query query) {
    return database == 0
        ? query
        : new Query(
            familyOf(query.family()), new DatabasePayload(database, query.payload()).encode());
  }

  /** {@code command}, of records or trees, for {@code database}, which may be 0. */
  public static Command wrap(int database, Command command) {
    return database == 0
        ? command
        : new Command(
            familyOf(command.family()),
            command.idempotencyKey(),
            new DatabasePayload(database, command.payload()).encode());
  }

  /** The query that {@link #wrap} was given. */
  public static Query unwrap(Query query) {
    boolean records = query.family() == Family.DATABASE_KV.id();
    return (records || query.family() == Family.DATABASE_TREE.id()) && isOne(query.payload())
        ? new Query((records ? Family.KV : Family.TREE).id(), decode(query.payload()).inner())
        : query;
  }

  Bytes encode() {
    return Bytes.of(FORMAT, database).concat(inner);
  }

  /** Whether {@link #decode} accepts {@code payload}. */
  public static boolean isOne(Bytes payload) {
    return payload.length() > HEADER_BYTES
        && payload.at(0) == FORMAT
        && payload.at(1) > 0
        && payload.at(1) < KvLimits.DATABASES;
  }

  /**
   * Reads a payload of one of the families that {@link #familyOf} returns.
   *
   * @throws MalformedBytesException when it is of another format, or names no such database
   */
  public static DatabasePayload decode(Bytes payload) {
    if (!isOne(payload)) {
      throw new MalformedBytesException("a payload for no database from 1 to 15");
    }
    return new DatabasePayload(payload.at(1), payload.slice(HEADER_BYTES));
  }
}
