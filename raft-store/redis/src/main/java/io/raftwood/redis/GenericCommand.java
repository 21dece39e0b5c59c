package io.raftwood.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ChannelSet;
import io.raftwood.kv.redis.DatabaseSet;
import java.util.List;
import java.util.Set;

/**
 * A command that is logged, or sent as a query, with its arguments as they are. The replicas look
 * it up in the command table and parse its options.
 *
 * @param keys the keys among the arguments, which determine the group
 * @param flags from the command table
 */
public record GenericCommand(Invocation invocation, List<Bytes> keys, Set<CommandFlag> flags)
    implements RedisCommand {
  /** So many numbers fit a plain result. */
  private static final int PLAIN_NUMBERS_MAX = 1000;

  public GenericCommand {
    keys = List.copyOf(keys);
    flags = Set.copyOf(flags);
  }

  @Override
  public boolean writes() {
    return has(CommandFlag.WRITE);
  }

  @Override
  public int database() {
    return invocation.database();
  }

  @Override
  public boolean mayExceedPlainResult() {
    return repliesWithValue()
        || has(CommandFlag.NUMBER_PER_ARGUMENT)
            && invocation.arguments().size() > PLAIN_NUMBERS_MAX;
  }

  @Override
  public boolean has(CommandFlag flag) {
    return flags.contains(flag);
  }

  public GenericCommand inMode(Invocation.Mode mode) {
    return new GenericCommand(invocation.inMode(mode), keys, flags);
  }

  /**
   * This command for a user with these rights. Only scripts and {@code PUBSUB} carry the channels:
   * the receiving node checks that of a plain {@code PUBLISH}.
   */
  public GenericCommand confinedTo(DatabaseSet databases, ChannelSet channels) {
    boolean findsChannels = has(CommandFlag.SCRIPT) || has(CommandFlag.NO_DATABASE) && !writes();
    ChannelSet carried = findsChannels ? channels : ChannelSet.ALL;
    return invocation.allowed().equals(databases) && invocation.channels().equals(carried)
        ? this
        : new GenericCommand(invocation.confinedTo(databases, carried), keys, flags);
  }
}
