package io.raftwood.storage.log;

import io.raftwood.storage.StorageException;

/** Thrown when synced data of a log can no longer be read. */
public final class DamagedLogException extends StorageException {
  private static final long serialVersionUID = 1L;

  /** {@code what} names the file and the place. */
  public DamagedLogException(String what) {
    super(what);
  }
}
