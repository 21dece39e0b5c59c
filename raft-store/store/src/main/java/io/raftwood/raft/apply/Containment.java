package io.raftwood.raft.apply;

import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.storage.TabletClosedException;

/**
 * A listener for events after which a replica may have diverged. Called on the apply thread, before
 * the entry's changes are committed.
 */
public interface Containment {
  /** Contains nothing, so that a test fails on every exception. */
  Containment NONE =
      new Containment() {
        @Override
        public void undone(long index, int family, RuntimeException exception) {
          throw exception;
        }

        @Override
        public void auditRequested(long index) {}
      };

  /** A command of the entry at {@code index} has thrown and was undone. */
  void undone(long index, int family, RuntimeException exception);

  /** The entry at {@code index} is {@link KernelCommand.Barrier#AUDIT}. */
  void auditRequested(long index);

  /**
   * Whether {@code exception} is fatal for the node, rather than a bug in a state machine. Disk and
   * RocksDB failures have checked causes, and errors come from the JVM.
   */
  static boolean isFault(RuntimeException exception) {
    for (Throwable cause = exception; cause != null; cause = cause.getCause()) {
      if (!(cause instanceof RuntimeException)
          || cause instanceof CorruptEntryException
          || cause instanceof TabletClosedException) {
        return true;
      }
    }
    return false;
  }
}
