package io.raftwood.cli.backup;

import io.raftwood.bytes.IoErrors;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import java.io.IOException;
import java.nio.file.Path;

/** The operator's shell command that takes a backup off the machine. */
record BackupUpload(String command) {
  BackupUpload {
    if (command.isBlank()) {
      throw CommandFailedException.usage("--upload: the command is empty");
    }
  }

  /** Fails unless every step of the command succeeds, also within a pipeline. */
  void run(Path file) {
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-e", "-o", "pipefail", "-c", command)
            .redirectOutput(ProcessBuilder.Redirect.INHERIT)
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().remove("RAFTWOOD_PASSWORD");
    builder.environment().put("BACKUP_FILE", file.toAbsolutePath().toString());
    builder.environment().put("BACKUP_CLUSTER", BackupRotation.clusterOf(file).orElse(""));
    try {
      Process process = builder.start();
      process.getOutputStream().close();
      int code = process.onExit().join().exitValue();
      if (code != 0) {
        throw failure(file, "its command exited with " + code);
      }
    } catch (IOException e) {
      throw failure(file, IoErrors.reason(e));
    }
  }

  private static CommandFailedException failure(Path file, String reason) {
    return new CommandFailedException(
        ExitCode.FAILED, file + " is saved, but the upload failed: " + reason);
  }
}
