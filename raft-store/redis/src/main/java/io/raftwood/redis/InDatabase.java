package io.raftwood.redis;

import io.raftwood.kv.KvLimits;

/**
 * A command for a database other than 0.
 *
 * @param command a {@link RedisWrite} or {@link RedisRead}
 */
public record InDatabase(int database, RedisCommand command) implements RedisCommand {

  /** Refuses what replicas could not apply. */
  public InDatabase {
    boolean plain = command instanceof RedisWrite || command instanceof RedisRead;
    if (database < 1 || database >= KvLimits.DATABASES || !plain) {
      throw new IllegalArgumentException(command.getClass() + " in database " + database);
    }
  }

  /** Binds {@code command}, which must not be a transaction, to {@code database}. */
  public static RedisCommand of(int database, RedisCommand command) {
    if (database == 0) {
      return command;
    }
    if (command instanceof GenericCommand generic) {
      return new GenericCommand(generic.invocation().in(database), generic.keys(), generic.flags());
    }
    return command instanceof RedisListing listing
        ? new RedisListing.Of(database, listing)
        : new InDatabase(database, command);
  }

  /** {@code command} without this wrapper. */
  public static RedisCommand unwrap(RedisCommand command) {
    return command instanceof InDatabase wrapper ? wrapper.command : command;
  }

  @Override
  public boolean writes() {
    return command.writes();
  }

  @Override
  public boolean has(CommandFlag flag) {
    return command.has(flag);
  }

  @Override
  public boolean readsMoreThanItReplies() {
    return command.readsMoreThanItReplies();
  }
}
