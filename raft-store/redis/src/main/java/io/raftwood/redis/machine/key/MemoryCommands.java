package io.raftwood.redis.machine.key;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.object.Elements;
import io.raftwood.kv.object.FoundKey;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.FoundNames;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.CommandSignature;
import java.util.List;

/** {@code MEMORY USAGE}: the bytes of a key's name and data, without the overhead of their rows. */
public final class MemoryCommands {
  public static final List<CommandSpec> ALL =
      List.of(
          CommandSpec.of(
              new CommandSignature("memory|usage", -3, false, 2, 2, 1), MemoryCommands::usage));

  private static final int DEFAULT_SAMPLES = 5;

  private static final int SAMPLES_MAX = 1_000_000;

  private MemoryCommands() {}

  private static RedisReply usage(CommandContext context, Arguments arguments) {
    Bytes key = arguments.key();
    int samples = samples(arguments);
    FoundNames.Name found = context.found().findWithoutValue(key);
    if (!found.exists()) {
      return RedisReply.NIL;
    }
    long data =
        found.object().isPresent()
            ? found.object().get().bytes().orElseGet(() -> estimate(found.object().get(), samples))
            : found.key().map(FoundKey::length).orElseThrow();
    return new RedisReply.Number(key.length() + data);
  }

  /** 0 asks for all elements; a command looks at a bounded number. */
  private static int samples(Arguments arguments) {
    long samples = DEFAULT_SAMPLES;
    while (arguments.hasNext()) {
      samples = arguments.option().equals("samples") ? arguments.number() : -1;
      if (samples < 0) {
        throw arguments.syntaxError();
      }
    }
    return (int) Math.min(samples == 0 ? Long.MAX_VALUE : samples, SAMPLES_MAX);
  }

  /** Extrapolates from the first elements. */
  private static long estimate(FoundObject object, int samples) {
    int count = (int) Math.min(samples, object.size());
    if (count == 0) {
      return 0;
    }
    long bytes = 0;
    try (Elements elements = count == object.size() ? object.all() : object.first(0, count)) {
      for (int i = 0; i < count && elements.next(); i++) {
        bytes += elements.name().length() + elements.value().length();
      }
    }
    return Math.round((double) bytes / count * object.size());
  }
}
