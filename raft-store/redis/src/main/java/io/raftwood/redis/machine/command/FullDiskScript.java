package io.raftwood.redis.machine.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.level.Feature;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.syntax.Draining;
import java.util.List;
import java.util.Set;

/**
 * The write policy for one script while disks or its database are full. It may remove data and
 * renew a lock. Once it has taken an element from a queue, it counts as a worker's script and may
 * record the job's outcome.
 */
final class FullDiskScript {
  /** The limit on the total argument size of the writes that add data. */
  static final long BYTES_MAX = 256 << 10;

  /** The commands whose flags did not count in the scripts of levels 6 and 7. Frozen. */
  private static final Set<String> FORMERLY_IGNORED =
      Set.of(
          ("getset hincrbyfloat blpop brpop blmpop blmove brpoplpush bzpopmin bzpopmax bzmpop"
                  + " xclaim xautoclaim")
              .split(" "));

  private final CommandContext context;
  private boolean tookJob;
  private long bytes;

  FullDiskScript(CommandContext context) {
    this.context = context;
  }

  /** Whether the script may go on with this write. */
  boolean admits(CommandSpec spec, List<Bytes> arguments) {
    RedisCommand call = spec.parse(arguments);
    // GETEX without options is parsed to a read. A flush has its flags only in the table.
    if (!call.writes()
        || call.has(CommandFlag.ALLOWED_WHEN_FULL)
        || spec.has(CommandFlag.ALLOWED_WHEN_FULL)
        || call.has(CommandFlag.KEEPS_SIZE) && context.mode() == Invocation.Mode.AT_LIMIT) {
      return true;
    }
    String name = spec.form().name();
    bytes += arguments.stream().mapToLong(Bytes::length).sum();
    return bytes <= BYTES_MAX
        && (tookJob
            ? call.has(CommandFlag.STORES_ARGUMENTS) && counts(spec)
            : name.equals("set") && renews(arguments));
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
    tookJob = tookJob || counts(spec) && Draining.jobs(spec.parse(arguments), reply).isPresent();
  }

  private boolean counts(CommandSpec spec) {
    return Feature.WORKER_SCRIPTS.isEnabledAt(context.level())
        || !FORMERLY_IGNORED.contains(spec.form().name());
  }
}
