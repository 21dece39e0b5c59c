package io.raftwood.redis;

import io.raftwood.bytes.Bytes;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The writes that can wake another client: they publish, or fill a key on which a call can block.
 * That client expects to see what the writer has sent before, in whichever group.
 */
public final class Wakeups {
  private static final Set<String> MESSAGES = Set.of("publish", "spublish");
  private static final Set<String> FILLING =
      Set.of(
          ("lpush rpush lpushx rpushx linsert lmove rpoplpush blmove brpoplpush xadd sort copy move"
                  + " restore geoadd geosearchstore georadius georadiusbymember")
              .split(" ", 0));

  private Wakeups() {}

  /**
   * Present if {@code command} can wake a client, and equal for calls of one command or script.
   * Those are a bulk load, and need no order among themselves.
   */
  public static Optional<Object> kindOf(RedisCommand command) {
    RedisCommand plain = InDatabase.unwrap(command);
    if (plain instanceof GenericCommand generic && generic.writes()) {
      List<Bytes> arguments = generic.invocation().arguments();
      if (generic.has(CommandFlag.SCRIPT)) {
        return Optional.of(arguments.get(1));
      }
      String name = name(generic);
      return MESSAGES.contains(name) || FILLING.contains(name)
          ? Optional.of(name)
          : Optional.empty();
    }
    return fills(plain) ? Optional.of(plain.getClass()) : Optional.empty();
  }

  private static boolean fills(RedisCommand plain) {
    return plain instanceof SortedSetWrite.Add
        || plain instanceof SortedSetWrite.StoreSelection
        || plain instanceof SortedSetWrite.StoreCombination
        || plain instanceof RedisWrite.Rename
        || plain instanceof RedisWrite.Copy;
  }

  /** Whether {@code command} only publishes, which any group can do. */
  public static boolean isMessage(RedisCommand command) {
    return command instanceof GenericCommand generic && MESSAGES.contains(name(generic));
  }

  private static String name(GenericCommand command) {
    return command.invocation().arguments().get(0).toUtf8().toLowerCase(Locale.ROOT);
  }
}
