package io.raftwood.storage;

/** The store failed. Always a fault: the node stops, since its state can no longer be trusted. */
public class StorageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public StorageException(String message, Throwable cause) {
    super(message, cause);
  }

  public StorageException(String message) {
    super(message);
  }
}
