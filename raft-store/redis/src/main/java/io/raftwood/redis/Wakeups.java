package io.raftwood.redis;

import java.util.Locale;
import java.util.Optional;

/**
 * The writes that can wake another client: they publish, or fill a key on which a call can block.
 * That client expects to see what the writer has sent before, in whichever group.
 */
public final class Wakeups {
  private Wakeups() {}

  /**
   * Present if {@code command} can wake a client, and equal for calls of one command or script.
   * Those are a bulk load, and need no order among themselves.
   */
  public static Optional<Object> kindOf(RedisCommand command) {
    if (command instanceof GenericCommand script
        && script.has(CommandFlag.SCRIPT)
        && script.writes()) {
      return Optional.of(script.invocation().arguments().get(1));
    }
    if (!command.has(CommandFlag.FILLS_QUEUE) && !command.has(CommandFlag.PUBLISHES)) {
      return Optional.empty();
    }
    return Optional.of(
        command instanceof GenericCommand generic
            ? generic.invocation().arguments().get(0).toUtf8().toLowerCase(Locale.ROOT)
            : InDatabase.unwrap(command).getClass());
  }
}
