package io.raftwood.bench.torture.cluster;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The unrequested exit of a process.
 *
 * @param code its exit code
 * @param line the last reason for an exit in its log
 */
public record NodeExit(int code, Optional<String> line) {
  /** The start of the message in which a node logs why it exits. */
  static final Pattern REASON =
      Pattern.compile("(FAULT, |cannot start: |refused \\([A-Z_]+\\): ).*");

  private static final int CANNOT_START = 1;
  private static final int REFUSED = 4;
  private static final int FAULT = 5;

  /** Whether the exit is a documented one, and its reason was logged. */
  public boolean explained() {
    return line.isPresent() && (code == CANNOT_START || code == REFUSED || code == FAULT);
  }

  /** Whether the node exited after a fatal error, or failed to start. */
  public boolean fault() {
    return code == FAULT && says("FAULT, ") || code == CANNOT_START && says("cannot start: ");
  }

  private boolean says(String beginning) {
    return line.filter(text -> text.startsWith(beginning)).isPresent();
  }

  @Override
  public String toString() {
    return "ended with code " + code + ": " + line.orElse("no line says why");
  }
}
