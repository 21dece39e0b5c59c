package io.raftwood.raft.apply;

import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.storage.TabletClosedException;

/**
 * Is told when a replica may have come to differ from the others: on the apply thread, before the
 * entry's changes are committed.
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
   * Whether a node must not go on after {@code exception}, because it is no bug of a machine. The
   * failures of disk and RocksDB are checked exceptions, and errors are those of the JVM.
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
