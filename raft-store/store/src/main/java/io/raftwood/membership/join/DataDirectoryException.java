package io.raftwood.membership.join;

/** The data directory cannot be used; the message says why and what to do. The node must stop. */
public class DataDirectoryException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public DataDirectoryException(String message) {
    super(message);
  }

  public DataDirectoryException(String message, Throwable cause) {
    super(message, cause);
  }
}
