package io.raftwood.cli.command;

/** A command failure, with its exit code and error message. */
public final class CommandFailedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int exitCode;
  private final String token;
  private final String reason;

  /** An empty {@code message} is not printed. */
  public CommandFailedException(int exitCode, String message) {
    this(exitCode, "", message);
  }

  /** A failure whose message is {@code reason}, followed by a line of {@code advice}. */
  public static CommandFailedException advised(int exitCode, String reason, String advice) {
    return new CommandFailedException(exitCode, "", reason, reason + "\n" + advice);
  }

  /** A failure caused by a node's response with {@code Error: token}. */
  public CommandFailedException(int exitCode, String token, String message) {
    this(exitCode, token, message, message);
  }

  private CommandFailedException(int exitCode, String token, String reason, String message) {
    super(message);
    this.exitCode = exitCode;
    this.token = token;
    this.reason = reason;
  }

  /** The command line is wrong. */
  public static CommandFailedException usage(String message) {
    return new CommandFailedException(ExitCode.USAGE, message);
  }

  public int exitCode() {
    return exitCode;
  }

  /** The node's {@code Error}, or empty. */
  public String token() {
    return token;
  }

  /** The message without the advice. */
  public String reason() {
    return reason;
  }
}
