package io.raftwood.redis;

/** A property of a command that routing, access control, scripts or full disks depend on. */
public enum CommandFlag {
  /** The command may change data, so it goes through the log and needs the role {@code write}. */
  WRITE,
  /** A write that is accepted while disks are full, because it does not make the data grow. */
  ALLOWED_WHEN_FULL,

  /** It adds no data, so a database at its limit accepts it. But it may need disk space. */
  KEEPS_SIZE,
  /** It pops, moves, claims, removes or acknowledges elements of a queue, as a worker does. */
  TAKES_JOBS,

  /** With {@link #TAKES_JOBS}: the reply is an array of a cursor, the jobs, and perhaps more. */
  CURSOR_FIRST,

  /** It stores no more than its arguments, so a worker may send it while disks are full. */
  STORES_ARGUMENTS,

  /** With {@link #STORES_ARGUMENTS}: producers send it too, so a worker must be moving a job. */
  ENQUEUES,

  /** It removes the fields or members that it names, where a worker may have kept a job. */
  REMOVES_ELEMENTS,

  /** It may add to a list, sorted set or stream, and so wake a blocked client. */
  FILLS_QUEUE,

  /** It only publishes a message, which any group can do. */
  PUBLISHES,

  /** It can use keys that its arguments do not name. */
  UNDECLARED_KEYS,

  /** A read of what consumer groups have delivered, which changes without a keyspace event. */
  SHOWS_DELIVERIES,
  /**
   * A write whose reply shows stored data. It also needs the role {@code read}, and its reply may
   * have 1 MiB instead of 64 KiB.
   */
  RETURNS_DATA,
  /**
   * With {@link #RETURNS_DATA}: the reply may have 8 MiB, like the reply to a large transaction.
   */
  LONG_REPLY,
  /** A write that replies with a number for each argument. */
  NUMBER_PER_ARGUMENT,
  /** A write that is sent as a read if it has only one key, and so no destination. */
  OPTIONAL_DESTINATION,
  /** Outside of transactions and scripts, the command may block until data is available. */
  BLOCKING,
  /** A read whose reply has an element for each key, which the last argument follows. */
  READS_EACH_KEY,
  /** The command is unknown while the cluster's switch for JSON is off. */
  JSON,
  /** Scripts cannot call the command. */
  NO_SCRIPT,
  /** An argument is a payload of {@code DUMP}, which the receiving node decodes. */
  DUMP_PAYLOAD,
  /**
   * The command runs a script. As a write it is the one step of a large transaction, and while
   * disks are full it is tried in {@link Invocation.Mode#REMOVE_ONLY}.
   */
  SCRIPT,
  /**
   * The command concerns all keys of a database. In a script or transaction it needs a group that
   * has all slots.
   */
  ALL_KEYS,

  /** The command does not use the selected database, so its user need not have that. */
  NO_DATABASE,
  /** The argument after the key names the database that the key goes to. */
  DATABASE_ARGUMENT,

  /** An option {@code DB} after two keys names the database of the second. */
  DATABASE_OPTION,

  /** The command is sent to every data group. */
  ALL_GROUPS,
  /**
   * With {@link #ALL_GROUPS}: the first group decides, and the others copy its libraries. Those
   * belong to all databases, so the user must have them all.
   */
  CHANGES_LIBRARIES,
  /**
   * The command loads a script or looks for one, and touches no key. It needs no role, but without
   * {@code write} nothing is stored. If a transaction cannot hold it, it is sent ahead.
   */
  PREPARES_SCRIPT,
  /** The command needs the role {@code admin}, and no other. */
  ADMIN
}
