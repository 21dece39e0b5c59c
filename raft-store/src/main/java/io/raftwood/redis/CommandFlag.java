package io.raftwood.redis;

/** A property of a command that routing, access control or scripts depend on. */
public enum CommandFlag {
  /** The command may change data, so it goes through the log and needs the role {@code write}. */
  WRITE,
  /** A write that is accepted while disks are full, because it does not make the data grow. */
  ALLOWED_WHEN_FULL,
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
  /** Scripts cannot call the command. */
  NO_SCRIPT,
  /** The third argument is a payload of {@code DUMP}, which the receiving node decodes. */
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
  /** The command is sent to every data group. */
  ALL_GROUPS,
  /**
   * The command loads a script or looks for one, and touches no key. It needs no role, but without
   * {@code write} nothing is stored. If a transaction cannot hold it, it is sent ahead.
   */
  PREPARES_SCRIPT,
  /** The command needs the role {@code admin}, and no other. */
  ADMIN
}
