package io.raftwood.server.client;

import java.util.Locale;

/** The outcome of a request. The outcome table alone maps it to an HTTP response. */
public enum Outcome {
  /** The request succeeded. */
  OK,
  /** There is no such record. */
  NOT_FOUND,
  /** The expected version was not met. */
  VERSION_CONFLICT,
  /** The record is not as {@code If-Match} or {@code If-None-Match} asks. */
  PRECONDITION_FAILED,
  /** The record has a revision that the reader named in {@code If-None-Match}. */
  NOT_MODIFIED,
  /** Two replicas hold the record with different values. */
  DIVERGED_VALUES,
  /** Two replicas hold the record with equal values and different versions. */
  DIVERGED_VERSIONS,
  /** One of two replicas holds the record, and the other must have it too but has not. */
  DIVERGED_PRESENCE,
  /** The table holds records of another kind. */
  WRONG_KIND,
  /** The field to be incremented holds no number. */
  NOT_A_NUMBER,
  /** The number or score would leave the signed 64-bit range. */
  OUT_OF_RANGE,
  /** The record never expires, so there is no expiry to take away. */
  NO_EXPIRY,
  /** The bounds of a range admit nothing, whatever is stored; the detail names one. */
  EMPTY_RANGE,
  /** The page would be too large: ask for fewer records. */
  PAGE_TOO_LARGE,
  /** A required parameter is absent or empty; the detail names it. */
  MISSING_PARAMETER,
  /** A set's member is absent or empty; the detail names where it may be. */
  MISSING_MEMBER,
  /** A parameter or header has no readable or allowed value; the detail names it. */
  MALFORMED_PARAMETER,
  /** A percent sign is not followed by two hexadecimal digits; the detail names the parameter. */
  MALFORMED_ENCODING,
  /** A parameter is given more than once; the detail names it. */
  DUPLICATE_PARAMETER,
  /**
   * A write lacks a {@link io.raftwood.server.http.call.Guard}, and has a misspelling of it; the
   * detail names both.
   */
  MISSPELLED_GUARD,
  /** A write that is not of one record has a conditional header; the detail names it. */
  UNSUPPORTED_PRECONDITION,

  /** A request names a database that it cannot be in; the detail says why. */
  WRONG_DATABASE,
  /** A parameter or header is over its limit; the detail names it. */
  TOO_LONG,
  /** A member in the body is over its limit. */
  MEMBER_TOO_LONG,
  /** There is no tree of that name. */
  NO_SUCH_TREE,
  /** There is no such tree node, or not any more. */
  NO_SUCH_NODE,
  /** The value that a change of a tree expects is not what is stored. */
  COMPARE_FAILED,
  /** A line of the body is malformed; the detail says which, and why. */
  MALFORMED_LINE,
  /** The commands of a batch cannot be applied as one; the detail says why. */
  NOT_ATOMIC,
  /**
   * A call of a transaction or atomic batch failed, so nothing was done; the detail says which, and
   * why.
   */
  CALL_REFUSED,
  /** The idempotency key belongs to another request of the same user; nothing was done. */
  IDEMPOTENCY_KEY_REUSED,
  /** The maximum number of slot table ids is outstanding. */
  NO_FREE_ID,

  /** The id of the slot table that was drawn is outstanding already. */
  ID_IN_USE,

  /** There is no public key to encrypt ids of the slot table with. */
  NO_PUBLIC_KEY,

  /** The id of the slot table was never issued, is used up or too old. */
  UNKNOWN_ID,

  /** The slot table breaks a rule; the detail says which. */
  INVALID_TABLE,

  /** A change of nodes, placement or leadership, or a flush, is refused; the detail says why. */
  CHANGE_REFUSED,

  /** Another change of the same groups is in progress; the detail names one. */
  CHANGE_UNDER_WAY,

  /** The cluster has no node of that name. */
  NO_SUCH_CLUSTER_NODE,

  /** The cluster has no group of that name. */
  NO_SUCH_GROUP,

  /** No logger of that name, or below it, has been used. */
  NO_SUCH_LOGGER,

  /** A user of that name already exists. */
  USER_EXISTS,

  /** There is no user of that name. */
  NO_SUCH_USER,

  /** The first user must be an admin. */
  FIRST_NOT_ADMIN,
  /** An admin cannot be confined to databases. */
  CONFINED_ADMIN,
  /** The user still has the old password of an earlier rotation. */
  HAS_OLD_PASSWORD,

  /** The change would leave no admin. */
  LAST_ADMIN,

  /** The maximum number of users is reached. */
  TOO_MANY_USERS,

  /** The view of a backup is not open any more. */
  NO_SUCH_VIEW,

  /** The cluster holds something already: nothing is restored into it. */
  NOT_EMPTY,

  /** That restore is not in progress. */
  NO_SUCH_RESTORE,

  /** The changes after a cursor are no longer available; the detail says why. */
  GONE,

  /** The watcher limit is reached; the detail says whether the node's or the user's. */
  TOO_MANY_WATCHERS,

  /** No name and password, or wrong ones. */
  UNAUTHORIZED,

  /** Too many passwords were wrong; the detail is how long the next one has to wait. */
  PASSWORD_DELAYED,

  /** The first user needs the node's setup token; the detail is the URI of its file. */
  TOKEN_REQUIRED,

  /** The user lacks a role; the detail names it. */
  FORBIDDEN,

  /** Another site's web page made the browser send the request. */
  FOREIGN_PAGE,

  /** A browser sent the request to a name that the node does not know; the detail is the name. */
  UNKNOWN_HOST,

  /** The body is over the limit. */
  BODY_TOO_LARGE,
  /** No leader or no quorum was reachable: nothing was done. */
  NO_QUORUM,
  /** A bound of the node was hit: nothing was done. */
  OVERLOADED,
  /** The group's disks have no free space for more data: nothing was done. */
  DISK_FULL,
  /** The database is at its size limit: nothing was done. */
  DATABASE_FULL,
  /** The cluster's feature level is too low: nothing was done; the detail says what is missing. */
  LEVEL_TOO_LOW,
  /** The command may or may not take effect. */
  OUTCOME_UNKNOWN,
  /** A flush has removed only a part, and may be repeated for the rest; the detail says why. */
  PARTIAL,
  /** The node is not ready to serve. */
  NOT_READY,
  /** No such path. */
  UNKNOWN_PATH,
  /** The path {@code /}. */
  ROOT_PATH,
  /** A path that only begins like an endpoint's. */
  PREFIX_PATH,
  /** The method is refused. */
  METHOD_NOT_ALLOWED,
  /** The request cannot be understood; the detail names the part. */
  MALFORMED_REQUEST,
  /** The target is longer than the limit of the head; the detail says it. */
  TARGET_TOO_LONG,
  /** Request line and headers are over a limit; the detail says which. */
  HEAD_TOO_LONG,
  /** Neither HTTP/1.0 nor HTTP/1.1. */
  UNSUPPORTED_VERSION,
  /** A transfer encoding other than chunked. */
  UNSUPPORTED_ENCODING,
  /** An expectation other than 100-continue. */
  UNMET_EXPECTATION,
  /** The body did not arrive in time. */
  REQUEST_TIMEOUT,
  /** A defect of this server. */
  INTERNAL_FAULT;

  /** The name in the outcome table and in metrics. */
  public String token() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
