package io.raftwood.redis.machine.string;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.kv.object.FoundKey;
import io.raftwood.kv.object.StoredKey;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.CommandSignature;
import io.raftwood.redis.syntax.Replay;
import java.util.List;
import java.util.Optional;

/** Commands on strings that hold a {@link HyperLogLog}. */
public final class HyperLogLogCommands {
  public static final List<CommandSpec> ALL =
      List.of(
          CommandSpec.write("pfadd", -2, HyperLogLogCommands::add).replayed(Replay.ELEMENTS_OF_KEY),
          CommandSpec.of(
              new CommandSignature("pfcount", -2, false, 1, -1, 1), HyperLogLogCommands::count),
          CommandSpec.of(
              new CommandSignature("pfmerge", -2, true, 1, -1, 1), HyperLogLogCommands::merge));

  private HyperLogLogCommands() {}

  private static RedisReply add(CommandContext context, Arguments arguments) {
    StoredKey key = context.stored().key(arguments.key());
    Optional<Bytes> old = value(key.found());
    HyperLogLog sketch = new HyperLogLog(context.account());
    if (arguments.hasNext()) {
      old.ifPresent(sketch::merge);
    }
    boolean changed = old.isEmpty();
    for (Bytes element : arguments.rest()) {
      changed |= sketch.add(element);
    }
    if (changed) {
      write(key, sketch);
    }
    return new RedisReply.Number(changed ? 1 : 0);
  }

  /**
   * Redis stores the count in the value. Here {@code PFCOUNT} is a read, which needs no log entry.
   */
  private static RedisReply count(CommandContext context, Arguments arguments) {
    List<Bytes> keys = arguments.keys();
    HyperLogLog union = new HyperLogLog(context.account());
    for (Bytes key : keys) {
      Optional<Bytes> value = value(context.found().key(key));
      long cached = value.map(HyperLogLog::cachedCount).orElse(0L);
      if (keys.size() == 1 && cached >= 0) {
        return new RedisReply.Number(cached);
      }
      value.ifPresent(union::merge);
    }
    return new RedisReply.Number(union.count());
  }

  /** The destination is one of the sources. */
  private static RedisReply merge(CommandContext context, Arguments arguments) {
    StoredKey destination = context.stored().key(arguments.key());
    HyperLogLog union = new HyperLogLog(context.account());
    value(destination.found()).ifPresent(union::merge);
    for (Bytes key : arguments.keys()) {
      value(context.found().key(key)).ifPresent(union::merge);
    }
    write(destination, union);
    return RedisReply.OK;
  }

  private static Optional<Bytes> value(Optional<FoundKey> key) {
    return key.map(FoundKey::value).map(HyperLogLog::requireHeader);
  }

  private static void write(StoredKey key, HyperLogLog sketch) {
    key.replace(sketch.encode(), EventName.PFADD);
  }
}
