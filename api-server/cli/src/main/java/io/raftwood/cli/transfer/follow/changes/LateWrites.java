package io.raftwood.cli.transfer.follow.changes;

import io.raftwood.cli.command.CommandFailedException;
import java.io.IOException;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Looks for a writer of followed keys in the log after {@code start}, which is never applied. */
public record LateWrites(ChangeLog log, StreamPosition start, FollowScope scope) {
  /** What the source also sends by itself, when keys and fields expire. */
  private static final Set<String> DELETIONS = Set.of("del", "hdel");

  /** {@code counted} says whether the source has counted any write, which an expiry is not. */
  public boolean exist(BooleanSupplier counted) {
    ChangeReader reader = new ChangeReader(log.from(start.offset()), start, scope);
    boolean deleted = false;
    try {
      for (long end = log.end(); reader.position().offset() < end; ) {
        SourceChange change = reader.next();
        if (!change.flushed().isEmpty()
            || !change.functions().isEmpty()
            || !change.writes().stream().allMatch(write -> DELETIONS.contains(write.verb()))) {
          return true;
        }
        deleted |= !change.writes().isEmpty();
      }
    } catch (CommandFailedException inapplicable) {
      return true;
    } catch (IOException e) {
      // What has not arrived whole, or cannot be read, may be a write.
      return counted.getAsBoolean();
    }
    return deleted && counted.getAsBoolean();
  }
}
