package io.raftwood.storage;

/**
 * Thrown when a read needs the disk, and its thread has no {@linkplain DiskReads#limited reads
 * left}. It says nothing about the row or the store. Frequent, so it has no stack trace.
 */
public final class CacheMissException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public CacheMissException() {
    super("the read needs the disk", null, false, false);
  }
}
