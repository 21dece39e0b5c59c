package io.raftwood.level;

/**
 * What apply does differently from some {@link FeatureLevel} on. Up to {@link
 * FeatureLevel#OLDEST_SERVED} these exist only so that old logs replay with their old outcomes:
 * nothing that serves a client asks for them. A released level never gains or alters a feature.
 */
public enum Feature {
  /** Records are stored in the order of their names, and read by range. */
  RECORDS_BY_NAME(2),
  /** Reads return a record's remaining TTL. */
  TIME_LEFT(2),

  /** Redis hashes, sets and sorted sets. */
  OBJECTS(4),
  /** A purge removes fewer records if they are large. */
  SHORT_PURGES(4),

  /** Commands that are sent as their arguments: the rest of Redis 7.0, with scripts. */
  GENERIC_COMMANDS(6),
  /** An object may be a list or a stream. */
  SEQUENCES(6),
  /** Redis databases other than 0. */
  DATABASES(6),
  /** Every empty range of ranks removes nothing, instead of being refused. */
  EMPTY_RANK_RANGES(6),
  /** The conditions of transactions see objects. */
  OBJECT_GUARDS(6),
  /** Writes pay for all their work. */
  METERED_WORK(6),
  /** Lookups in the cache count against their log entry's budget. */
  LOOKUP_BUDGET(6),
  /** A group tells retry keys from other idempotency keys on transactions. */
  TRANSACTION_RETRIES(6),
  /** An object's head says where removed rows can be skipped. */
  TOMBSTONE_BOUNDS(6),
  /** A large record has a summary in its row by slot: RocksDB cannot read a part of a row. */
  RECORD_SUMMARIES(6),

  /** The {@linkplain LevelLimits#RELEASE_1_1 limits and prices} for backlogs of jobs. */
  BACKLOG_LIMITS(7),
  /** Errors about a limit have texts that say what to do. */
  LIMIT_ADVICE(7),
  /** Commands and options that Redis 7.0 lacks; nodes report version 7.4. */
  NEWER_COMMANDS(7),
  /** The fields of a Redis hash can expire. */
  FIELD_EXPIRY(7),
  /** Small hashes and sets of integers have the order of Redis. */
  SMALL_ORDER(7),
  /** A {@code SETBIT} that changes nothing keeps the key's version. */
  NO_OP_SETBIT(7),
  /** {@code KEYS}, {@code SCAN} and flushes in scripts and transactions. */
  NESTED_LISTINGS(7),
  /** {@code DUMP}, {@code RESTORE} and {@code SYNC}. */
  DUMPS(7),
  /** One command takes for a blocked client and settles earlier receipts. */
  TAKE_AND_SETTLE(7),
  /** A command with a retry key that was undone is remembered as such. */
  PLAIN_RETRIES(7),
  /** Databases can be pinned to a slot. */
  PINS(7),
  /** The meta group stores the split guard. */
  SPLIT_GUARD(7),

  /** Users have channels, an old password and a create revision; roles change on their own. */
  USER_CHANGES(8),
  /** A group knows whether database 0 is Redis' alone. */
  SHARED_MARK(8),
  /** A flush is one command in each group; database 0 has one by default while it is unmarked. */
  ATOMIC_FLUSH(8),
  /** The result of a script, or of a step of a transaction, tells what it has flushed. */
  FLUSH_REPORTS(8),
  /** An import can keep or replace whole keys, and counts what it replaces. */
  WHOLE_KEY_IMPORTS(8),
  /** Scripts that were loaded, or have run again, outlast those that ran once. */
  KEPT_SCRIPTS(8),
  /** Commands skip lookups and writes that earlier levels repeat, and charge for. */
  FEWER_LOOKUPS(8),
  /** A purge goes through all databases, so its result tells a backlog, for which writers wait. */
  PACED_PURGES(8),
  /** In scripts and transactions, listings and flushes skip the slots of an empty database. */
  EMPTY_LISTINGS(8),
  /** On full disks, a worker's script is judged by the same command flags as its plain commands. */
  WORKER_SCRIPTS(8),

  /** A recovery gives the survivors the addresses that its formation lists. */
  MOVED_SURVIVORS(9),
  /** An import can continue a key that clients have emptied, and names what it does not store. */
  CONTINUED_IMPORTS(9),
  /** The leader of the meta group chooses its voters, and those of a cache that is switched off. */
  CHOSEN_SEATS(9),
  /** Heads and totals count the bytes of elements, and leaders measure older objects. */
  BYTE_COUNTS(9),
  /** JSON documents. */
  JSON(9),
  /** Bloom filters. */
  BLOOM_FILTERS(9),
  /** Libraries of functions: {@code FUNCTION} and {@code FCALL}. */
  FUNCTIONS(9),

  /** Nodes bind idempotency keys to their user and request, and send bundles that roll back. */
  SAFE_BATCHES_AND_KEYS(10),
  /** hustdb's reads and writes of a key that is a Redis object fail as of the wrong kind. */
  WRONG_KIND_KEYS(10),
  /** Setting a member's score again can check its version and renew its expiry. */
  RENEWED_SCORES(10),
  /** A condition of a transaction can expect a record's revision. */
  REVISION_GUARDS(10),
  /** The revocation of a node's certificates outlasts its removal. */
  LASTING_REVOCATIONS(10),
  /** Data groups know the limits of databases, and let no key grow above its database's. */
  KEY_LIMITS(10),
  /** JSON's filters, empty paths, merges and large integers have the results of RedisJSON 8.8. */
  EXACT_JSON(10),
  /** A message names its publisher's databases, and a user can be granted all channels. */
  PRIVATE_MESSAGES(10),
  /** The meta group remembers the names of removed users. */
  REMOVED_USERS(10),
  /** Trees have upserts, range deletions, counts and descriptions of nodes. */
  TREE_RANGES(10),
  /** Records have range deletions, changes of expiry, ranks and descending ranges of scores. */
  RECORD_VERBS(10),
  /** A scan of records can ask for their names alone. */
  NAME_SCANS(10),
  /** Nodes tell each other whether they keep history, before a change that would end it. */
  HISTORY_GUARD(10),
  /** The rank tree finds the offset of {@code LIMIT}, and is built at once for a stored result. */
  RANK_SHORTCUTS(10),
  /** Nodes tell each other of the first watcher, and repeat reports and hellos more rarely. */
  NEWS_BETWEEN_NODES(10),

  /** A user can have the role for backups. */
  BACKUP_ROLE(10),

  /** A node can be a standby. */
  STANDBYS(10),

  /** Databases 1 to 15 hold the tables, trees and cache entries of HTTP clients. */
  HTTP_DATABASES(10);

  private final int level;

  Feature(int level) {
    this.level = level;
  }

  /** The lowest level that has this feature. */
  public int level() {
    return level;
  }

  public boolean isEnabledAt(int featureLevel) {
    return featureLevel >= level;
  }
}
