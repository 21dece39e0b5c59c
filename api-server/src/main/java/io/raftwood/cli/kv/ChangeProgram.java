package io.raftwood.cli.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.text.Cell;
import io.raftwood.cli.text.PrintableBytes;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.Optional;

/**
 * A program that runs once for each change, one after the other. It finds the change as an object
 * in its standard input, and the parts of it in variables.
 */
final class ChangeProgram {
  private static final String VARIABLES = "RAFTWOOD_CHANGE_";

  /** Linux takes no variable of 128 KiB. */
  private static final int VARIABLE_BYTES_MAX = 64 << 10;

  private final String command;

  /** A line for the shell. */
  ChangeProgram(String command) {
    this.command = command;
  }

  /**
   * Runs it and waits for its end.
   *
   * @throws CommandFailedException if it ends with another code than 0: then nobody knows whether
   *     the change was dealt with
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
      // It need not read it.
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

  /** What can stand in a variable. */
  private static Optional<String> text(Bytes bytes) {
    return bytes.length() > VARIABLE_BYTES_MAX
        ? Optional.empty()
        : PrintableBytes.utf8(bytes).filter(text -> text.indexOf(0) < 0);
  }
}
