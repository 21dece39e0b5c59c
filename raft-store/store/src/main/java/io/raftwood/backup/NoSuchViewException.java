package io.raftwood.backup;

/**
 * Thrown for a backup view that was closed: by its reader, by the idle timeout, or because the
 * replica was replaced or stopped. Another one may be opened.
 */
public final class NoSuchViewException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public NoSuchViewException(String id) {
    super("no view " + id + " is open");
  }
}
