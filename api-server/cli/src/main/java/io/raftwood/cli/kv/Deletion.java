package io.raftwood.cli.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import java.util.List;
import java.util.stream.Collectors;

/** The deletion of several keys in turn, with a result for each. */
record Deletion(KvSession session) {
  /**
   * Deletes {@code keys} and prints their versions.
   *
   * @return the exit code: not found, if one of several was not there
   * @throws CommandFailedException when one could not be deleted; later keys were not tried
   */
  int of(List<Bytes> keys) {
    int exitCode = ExitCode.OK;
    for (int at = 0; at < keys.size(); at++) {
      Bytes key = keys.get(at);
      try {
        new RedisRemarks(session)
            .explaining(key, session.request("/del", RecordRef.key(key))::printVersion);
      } catch (CommandFailedException e) {
        if (keys.size() == 1) {
          throw e;
        }
        if (e.exitCode() != ExitCode.NOT_FOUND) {
          throw stopped(e, keys.subList(at + 1, keys.size()));
        }
        session.warn("raftwood: " + e.getMessage());
        exitCode = e.exitCode();
      }
    }
    return exitCode;
  }

  private static CommandFailedException stopped(CommandFailedException e, List<Bytes> left) {
    if (left.isEmpty() || e.getMessage().isEmpty()) {
      return e;
    }
    String names =
        left.stream().map(key -> KvTarget.key(key).text()).collect(Collectors.joining(", "));
    return new CommandFailedException(e.exitCode(), e.getMessage() + "\nnot tried: " + names);
  }
}
