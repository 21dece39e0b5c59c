package io.raftwood.cli.transfer.file;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.transfer.item.ImportItem;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * A backup or an export as a sequence of numbered places, each with one item or none. Methods throw
 * {@link CommandFailedException}. Not thread-safe.
 */
sealed interface ImportFile permits BackupItems, ExportLines {
  /** What its places are called, in messages and checkpoints. */
  String places();

  /** Whether only Redis' clients are known to have written its database 0. */
  boolean isRedisAlone();

  /** Identifies the content of the places whose visit has ended. */
  String digest();

  /** Whether the first {@code count} places have that {@link #digest}. */
  boolean beginsWith(long count, String digest) throws IOException;

  /**
   * Visits the places after the first {@code skipped}. A pipe can only be read on.
   *
   * @throws InvalidLineException at a place that cannot be read
   */
  void read(long skipped, Visitor visitor) throws IOException;

  /** Takes the places in order. */
  interface Visitor {
    void item(long number, ImportItem item);

    /** Ends the visit of a place, which has taken {@code bytes} of the file. */
    void passed(long number, long bytes);

    /** One that needs no numbers. */
    static Visitor of(Consumer<ImportItem> items, LongConsumer sizes) {
      return new Visitor() {
        @Override
        public void item(long number, ImportItem item) {
          items.accept(item);
        }

        @Override
        public void passed(long number, long bytes) {
          sizes.accept(bytes);
        }
      };
    }
  }

  /** A line that no export would have. */
  final class InvalidLineException extends RuntimeException {
    private static final long serialVersionUID = 1;

    InvalidLineException(String message, Exception cause) {
      super(message, cause);
    }
  }
}
