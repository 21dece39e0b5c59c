package io.raftwood.cli.transfer.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.client.CommandSession;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.transfer.cluster.TargetKeys;
import io.raftwood.cli.transfer.item.ItemSink;
import io.raftwood.cli.transfer.source.DatabaseChoice;
import java.util.List;
import java.util.function.Consumer;

/**
 * Where the keys of a Redis or an RDB file go: into the cluster, or into a comparison with it.
 * Methods throw {@link CommandFailedException}. Not thread-safe.
 */
public abstract sealed class KeyDestination permits KeyWrites, KeyComparison {
  final RedisPosition position;
  final TargetKeys target;
  private final String mode;
  private final String adviceOnFailure;

  /** A checkpoint is resumed only in the same {@code mode}. */
  KeyDestination(
      CommandSession session, RedisPosition position, String mode, String adviceOnFailure) {
    this.position = position;
    this.target = new TargetKeys(session);
    this.mode = mode;
    this.adviceOnFailure = adviceOnFailure;
  }

  /** Settles the pending keys that need not be sent, and runs {@code meanwhile}. */
  void skipPresent(Runnable meanwhile) {
    meanwhile.run();
  }

  /** Announces the keys that are sent next. */
  void begin(List<Bytes> strings, List<Bytes> objects) {}

  /** Takes what {@code items} gives to the sink. */
  final void send(Consumer<ItemSink> items) {
    sendAhead(items, () -> {});
    await();
  }

  /** Like {@link #send}, without waiting: this or a later call runs {@code taken}. */
  abstract void sendAhead(Consumer<ItemSink> items, Runnable taken);

  /** Takes the responses that have come. */
  void poll() {}

  /** Waits for all that was sent ahead. */
  void await() {}

  /** Drops what was sent of the object in flight. */
  abstract void abandon(Bytes object);

  /** Runs after the last key. */
  void finish(String pattern, TransferProgress pace) {}

  /** Begins or resumes reading {@code source}, and runs {@code copy} for each database. */
  void eachDatabase(
      RedisPosition.Source source, String pattern, TransferProgress pace, Runnable copy) {
    DatabaseChoice choice = position.choice();
    List<Integer> databases = choice.targets(source.databases());

    position.begin(
        source.name() + choice.description() + " " + mode + " " + pattern, source, target);
    if (pattern.equals("*")) {
      pace.expectItems(choice.keys(source.databases()) - position.done());
    }
    try {
      copy.run();
      for (int database : databases) {
        if (database > position.database()) {
          position.advanceTo(database);
          copy.run();
        }
      }
      finish(pattern, pace);
    } catch (CommandFailedException e) {
      awaitAfterFailure();
      throw incomplete(e);
    }
  }

  /** The next run would remove a complete object that is still noted as in flight. */
  private void awaitAfterFailure() {
    try {
      await();
    } catch (CommandFailedException _) {
      // The first failure is the one that is reported.
    }
  }

  CommandFailedException incomplete(CommandFailedException e) {
    // The advice for an unknown outcome is about an option that an import does not have.
    String why = e.exitCode() == ExitCode.UNKNOWN ? e.reason() : e.getMessage();
    return new CommandFailedException(e.exitCode(), e.token(), why + "\n" + adviceOnFailure);
  }
}
