package io.raftwood.cluster.command;

import io.raftwood.cluster.user.Users;

/**
 * Every outcome of a {@link ClusterCommand}. A refusal is an outcome, never an exception; it
 * changes nothing. Encoded by {@link ClusterResultCodec}.
 */
public sealed interface ClusterResult {
  /**
   * The command is in force, by this or by an earlier application.
   *
   * @param epoch the map's epoch now
   * @param changed whether this application changed the map
   */
  record Accepted(long epoch, boolean changed) implements ClusterResult {}

  /**
   * The incarnation is registered, by this or by an earlier application.
   *
   * @param index the node's index with this incarnation, from 0
   * @param epoch the map's epoch now
   */
  record Registered(int index, long epoch) implements ClusterResult {}

  /** There is no cluster map yet. */
  record NotFormed() implements ClusterResult {}

  /** The cluster is another one; {@code clusterId} is its id. */
  record OtherCluster(String clusterId) implements ClusterResult {}

  /** The map lists no node called {@code name}. */
  record UnknownNode(String name) implements ClusterResult {}

  /** The incarnation is not, or no longer, that of the node; {@code current} is. */
  record Superseded(String current) implements ClusterResult {}

  /** The number of starts is not above {@code recorded}. */
  record RolledBack(long recorded) implements ClusterResult {}

  /** The map has moved on to {@code current}. */
  record EpochMismatch(long current) implements ClusterResult {}

  /** The change of nodes or placement is impossible; {@code reason} says why, in one clause. */
  record InvalidPlacement(String reason) implements ClusterResult {}

  /** The user was not written or removed. */
  record UserRefused(UserRefusal reason) implements ClusterResult {}

  /** Why a user was not written or removed. */
  enum UserRefusal {
    /** There is a user of that name. */
    EXISTS,
    /** There is no user of that name. */
    ABSENT,
    /** There are users already. */
    NOT_FIRST,
    /** The first user must be an admin. */
    FIRST_NOT_ADMIN,
    /** Nobody would be an admin any more. */
    LAST_ADMIN,
    /** There are {@link Users#COUNT_MAX} users. */
    TOO_MANY,
    /** An admin would lack a database or a channel. */
    CONFINED_ADMIN,
    /** The user still has the old password of an earlier rotation. */
    HAS_OLD_PASSWORD
  }

  /** The id of the slot table was not issued, or is not good. */
  record TableIdRefused(TableIdRefusal reason) implements ClusterResult {}

  /** Why an id was not issued, or is not good. */
  enum TableIdRefusal {
    /** As many ids as may be are outstanding. */
    NO_SLOT,
    /** The id is outstanding already. */
    IN_USE,
    /** The id was never issued, is used up or too old. */
    UNKNOWN
  }
}
