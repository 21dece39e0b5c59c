package io.raftwood.redis;

/** A parsed Redis command. Immutable; created by {@code CommandTable}. */
public sealed interface RedisCommand
    permits RedisWrite, RedisRead, RedisListing, RedisTransaction, GenericCommand, InDatabase {

  /** Whether the command may change data, which not every user may do. */
  boolean writes();

  /** Whether it is a write whose reply shows stored data. */
  default boolean repliesWithValue() {
    return has(CommandFlag.RETURNS_DATA);
  }

  /** Whether it is a write whose reply may be too long for the result of a single command. */
  default boolean mayExceedPlainResult() {
    return repliesWithValue();
  }

  /** Whether a large value can yield a small reply, so that reply limits do not bound the work. */
  default boolean readsMoreThanItReplies() {
    return this instanceof RedisRead.GetRange
        || this instanceof ObjectRead.FieldLength
        || this instanceof ObjectRead.HasElements;
  }

  /** The selected database. The calls of a transaction each have their own. */
  default int database() {
    return 0;
  }

  /**
   * Whether it has {@code flag}: a generic command from its entry in the table, a {@link
   * RedisWrite} from its record, which stands for several entries. For {@link CommandFlag#WRITE}
   * ask {@link #writes}.
   */
  default boolean has(CommandFlag flag) {
    return false;
  }

  /** Whether it reads too many keys for an I/O thread. */
  default boolean readsManyKeys() {
    return InDatabase.unwrap(this) instanceof RedisRead read
        && read.keys().size() > RedisLimits.FEW_KEYS;
  }
}
