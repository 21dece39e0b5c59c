package io.raftwood.raft;

/**
 * A committed entry or command that cannot be decoded. A fault: the node stops, since skipping it
 * would make this replica differ from the others.
 */
public final class CorruptEntryException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public CorruptEntryException(String message, Throwable cause) {
    super(message, cause);
  }

  public CorruptEntryException(String message) {
    super(message);
  }
}
