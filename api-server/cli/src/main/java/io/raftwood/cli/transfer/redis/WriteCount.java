package io.raftwood.cli.transfer.redis;

import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.CommandTable;
import java.util.regex.Pattern;

/**
 * What a Redis tells of its writes. Its counter of changes is exact, but each save resets it.
 * Across a save the calls of writing commands decide, although some of those change nothing.
 *
 * @param calls empty if Redis does not tell
 */
record WriteCount(String changes, String saves, String calls) {
  private static final Pattern COMMAND = Pattern.compile("cmdstat_([^:]+):calls=(\\d{1,18})");

  /** Completes {@code info}, which {@code source} has just sent. */
  static WriteCount ask(RedisSource source, RedisInfo info) {
    String statistics =
        source.ask("INFO", "commandstats") instanceof RedisReply.Bulk(var text)
            ? text.toUtf8()
            : "";
    long calls =
        COMMAND
            .matcher(statistics)
            .results()
            .filter(command -> CommandTable.has(command.group(1), CommandFlag.WRITE))
            .mapToLong(command -> Long.parseLong(command.group(2)))
            .sum();
    return new WriteCount(
        info.writes(), info.saves(), statistics.contains("cmdstat_") ? String.valueOf(calls) : "");
  }

  /** Reads {@link #text}. The checkpoints of earlier releases have only the changes. */
  static WriteCount parse(String text) {
    String[] parts = (text + "//").split("/", -1);
    return new WriteCount(parts[0], parts[1], parts[2]);
  }

  /** Its form in a checkpoint. */
  String text() {
    return changes + "/" + saves + "/" + calls;
  }

  boolean hasWritesSince(WriteCount before) {
    if (saves.equals(before.saves)) {
      return !changes.equals(before.changes);
    }
    return calls.isEmpty() || before.calls.isEmpty()
        ? !changes.equals("0") && !changes.equals(before.changes)
        : !calls.equals(before.calls);
  }
}
