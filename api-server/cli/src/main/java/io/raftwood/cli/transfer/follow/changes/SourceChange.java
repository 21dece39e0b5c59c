package io.raftwood.cli.transfer.follow.changes;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.PrintableBytes;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.RespCodec;
import io.raftwood.slot.DatabaseKey;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * A command or transaction of the source, in the cluster's terms.
 *
 * @param end the replication offset after it
 * @param name for messages
 * @param flushed the databases that it empties; then it has no writes
 * @param functions its {@code FUNCTION} commands
 */
record SourceChange(
    long end, String name, List<Write> writes, Set<Integer> flushed, List<List<Bytes>> functions) {
  SourceChange(long end, String name, List<Write> writes) {
    this(end, name, writes, Set.of(), List.of());
  }

  /** A command, whose name is in lower case. */
  record Write(int database, List<Bytes> arguments, List<DatabaseKey> keys) {
    static Write deleting(int database, Bytes key) {
      return new Write(
          database, RespCodec.command("del", key), List.of(new DatabaseKey(database, key)));
    }

    String verb() {
      return arguments.get(0).toUtf8();
    }

    boolean isDeletion() {
      return verb().equals("del");
    }
  }

  static String nameOf(List<Bytes> command) {
    String name = Arguments.shown(command.get(0)).toUpperCase(Locale.ROOT);
    int key = name.equals("MSETEX") ? 2 : 1;
    return command.size() <= key ? name : name + " '" + Arguments.shown(command.get(key)) + "'";
  }

  static CommandFailedException refusal(String name, String token, String why) {
    return new CommandFailedException(
        ExitCode.FAILED, token, PrintableBytes.escaped("cannot apply " + name + ": " + why));
  }
}
