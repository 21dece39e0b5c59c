package io.raftwood.redis.machine.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.syntax.Draining;
import java.util.List;
import java.util.Set;

/**
 * The write policy for one script while disks are full. It may remove data and renew a lock. Once
 * it has taken an element from a queue, it counts as a worker's script and may record the job's
 * outcome.
 */
final class FullDiskScript {
  /** The limit on the total argument size of the writes that add data. */
  static final long BYTES_MAX = 256 << 10;

  private static final Set<String> TAKING =
      Set.of(
          "lpop rpop lmpop lmove rpoplpush lrem zrem zpopmin zpopmax zmpop xreadgroup xack"
              .split(" "));

  private final CommandContext context;
  private boolean tookJob;
  private long bytes;

  FullDiskScript(CommandContext context) {
    this.context = context;
  }

  /** Whether the script may go on with this write. */
  boolean admits(CommandSpec spec, List<Bytes> arguments) {
    if (spec.isAllowedWhenFull(arguments)) {
      return true;
    }
    String name = spec.form().name();
    bytes += arguments.stream().mapToLong(Bytes::length).sum();
    return bytes <= BYTES_MAX
        && (tookJob ? Draining.records(name) : name.equals("set") && renews(arguments));
  }

  private boolean renews(List<Bytes> set) {
    try {
      RedisReply old = context.execute(new RedisRead.Inspect(set.get(1), RedisRead.Trait.LENGTH));
      return old instanceof RedisReply.Number length
          && length.number() >= Math.max(1, set.get(2).length());
    } catch (RefusedException wrongType) {
      return false;
    }
  }

  /** Notes the reply to a write that it has admitted. */
  void note(CommandSpec spec, List<Bytes> arguments, RedisReply reply) {
    tookJob |=
        TAKING.contains(spec.form().name()) && isSomething(reply) && !Draining.repeats(arguments);
  }

  private static boolean isSomething(RedisReply reply) {
    return reply instanceof RedisReply.Bulk
        || reply instanceof RedisReply.Number count && count.number() > 0
        || reply instanceof RedisReply.Array array && !array.replies().isEmpty()
        || reply instanceof RedisReply.Shaped shaped && !shaped.replies().isEmpty();
  }
}
