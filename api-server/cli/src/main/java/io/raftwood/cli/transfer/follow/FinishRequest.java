package io.raftwood.cli.transfer.follow;

import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.transfer.follow.changes.FollowDirectory;
import java.io.IOException;
import java.nio.file.Files;

/** {@code --finish}: asks the running follower to finish, and relays what that reports. */
record FinishRequest(FollowDirectory directory, FollowWarnings warnings) {
  static final String WRITTEN_TO = "Redis is still written to: stop its writers, and finish again";

  private static final long POLL_NANOS = 20_000_000;

  /** Takes the lock. Returns false if its holder has finished, so that nothing is left to do. */
  boolean takeOver() throws IOException {
    if (!Files.exists(directory.state())) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          directory.tryLock()
              ? "there is nothing to finish in "
                  + directory.path()
                  + ": give the --state of the running import"
              : "the import is still receiving the snapshot");
    }
    if (directory.tryLock()) {
      return true;
    }
    directory.askToFinish();
    while (!directory.tryLock()) {
      // A follower that ends also removes the request, but only after its state.
      if (!directory.isAskedToFinish() && Files.exists(directory.state())) {
        throw new CommandFailedException(ExitCode.FAILED, WRITTEN_TO + ". The import goes on");
      }
      TransferProgress.pause(POLL_NANOS);
    }
    if (Files.exists(directory.state())) {
      return true;
    }
    warnings.adopt(
        directory
            .report()
            .orElseThrow(() ->
                new CommandFailedException(
                    ExitCode.FAILED, "the import has ended without catching up: see its output")));
    return false;
  }
}
