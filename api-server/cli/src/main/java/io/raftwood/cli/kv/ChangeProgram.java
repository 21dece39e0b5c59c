package io.raftwood.cli.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.text.Cell;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.Optional;

/**
 * The program of {@code kv watch --exec}, run for one change at a time. It receives the change as
 * JSON on standard input, and its fields in environment variables.
 */
final class ChangeProgram {
  private static final String VARIABLES = "RAFTWOOD_CHANGE_";

  /** Linux limits an environment variable to less than 128 KiB. */
  private static final int VARIABLE_BYTES_MAX = 64 << 10;

  private final String command;

  /** {@code command} is passed to {@code /bin/sh -c}. */
  ChangeProgram(String command) {
    this.command = command;
  }

  /**
   * Runs the program and waits for it to exit.
   *
   * @throws CommandFailedException if its exit code is not 0: the change may not have been handled
   */
  void run(WatchedLine change) {
    int exitCode;
    try {
      ProcessBuilder builder =
          new ProcessBuilder("/bin/sh", "-c", command)
              .redirectOutput(ProcessBuilder.Redirect.INHERIT)
              .redirectError(ProcessBuilder.Redirect.INHERIT);
      describe(change, builder.environment());
      Process process = builder.start();
      give(process, change);
      exitCode = process.waitFor();
    } catch (IOException e) {
      throw new CommandFailedException(
          ExitCode.FAILED, "--exec: cannot run /bin/sh: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandFailedException(ExitCode.FAILED, "interrupted");
    }
    if (exitCode != 0) {
      throw new CommandFailedException(
          ExitCode.FAILED, "--exec: '" + command + "' ended with exit code " + exitCode);
    }
  }

  private static void give(Process process, WatchedLine change) {
    String object = Cell.jsonLine(change.object());
    try (OutputStream in = process.getOutputStream()) {
      in.write(Bytes.utf8(object).unsafeArray());
    } catch (IOException e) {
      // The program need not read its standard input.
    }
  }

  private static void describe(WatchedLine change, Map<String, String> variables) {
    variables.keySet().removeIf(name -> name.startsWith(VARIABLES));
    variables.put(VARIABLES + "OP", change.operation());
    variables.put(VARIABLES + "KIND", change.kind());
    change.table().ifPresent(table -> variables.put(VARIABLES + "TABLE", table));
    change
        .key()
        .flatMap(ChangeProgram::text)
        .ifPresent(key -> variables.put(VARIABLES + "KEY", key));
    change
        .value()
        .flatMap(ChangeProgram::text)
        .ifPresent(value -> variables.put(VARIABLES + "VALUE", value));
    change.version().ifPresent(number -> variables.put(VARIABLES + "VERSION", "" + number));
    change.why().ifPresent(why -> variables.put(VARIABLES + "WHY", why));
    if (change.event().isPresent()) {
      WatchedLine.Event event = change.event().get();
      variables.put(VARIABLES + "DB", "" + event.database());
      variables.put(VARIABLES + "TYPE", event.type());
      variables.put(VARIABLES + "EVENT", event.name());
    }
    if (change.more()) {
      variables.put(VARIABLES + "MORE", "true");
    }
  }

  /** The bytes as text, if an environment variable can hold them. */
  private static Optional<String> text(Bytes bytes) {
    return bytes.length() > VARIABLE_BYTES_MAX
        ? Optional.empty()
        : bytes.text().filter(text -> text.indexOf(0) < 0);
  }
}
