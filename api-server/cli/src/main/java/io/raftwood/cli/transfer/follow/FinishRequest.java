package io.raftwood.cli.transfer.follow;

import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.transfer.follow.changes.FollowDirectory;
import java.io.IOException;
import java.nio.file.Files;

/** {@code --finish}: asks the running follower to finish, and relays what that reports. */
record FinishRequest(FollowDirectory directory, FollowWarnings warnings, Runnable announceSwitch) {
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
    boolean announced = false;
    while (!directory.tryLock()) {
      if (!announced && directory.isCaughtUp()) {
        directory.report().ifPresent(warnings::adopt);
        announceSwitch.run();
        announced = true;
      }
      TransferProgress.pause(POLL_NANOS);
    }
    if (Files.exists(directory.state())) {
      return true;
    }
    if (!directory.isCaughtUp()) {
      throw new CommandFailedException(
          ExitCode.FAILED, "the import has ended without catching up: see its output");
    }
    directory.report().ifPresent(warnings::adopt);
    if (!announced) {
      announceSwitch.run();
    }
    return false;
  }
}
