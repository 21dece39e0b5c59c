package io.raftwood.cli.transfer.file;

import io.raftwood.backup.Unstored;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.transfer.item.ImportItem;
import io.raftwood.cli.transfer.item.ItemLines;
import io.raftwood.cli.transfer.source.ImportInput;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Checks what no single line of an export shows: that the file is not cut short, and that the lines
 * of each object are adjacent. Otherwise a part of an object would be stored as the whole key.
 * Methods throw {@link CommandFailedException}. Not thread-safe.
 */
final class ExportOrder {
  /** A ninth of the heap. Lines that are not sorted by key show it long before that is full. */
  private static final long OBJECTS_MAX = Runtime.getRuntime().maxMemory() / 512;

  private final ImportInput input;
  private final Set<Long> objects = new HashSet<>();
  private Optional<ImportItem> previous = Optional.empty();

  /** Only an export that has a first line needs a last one: earlier releases wrote neither. */
  private boolean open;

  ExportOrder(ImportInput input) {
    this.input = input;
  }

  void next(long line, ImportItem item) {
    if (item instanceof ImportItem.Boundary boundary) {
      if (open && boundary.begins()) {
        throw cutShort(line - 1);
      }
      open = boundary.begins();
    }
    if (item instanceof ImportItem.Element element
        && previous.filter(item::continues).isEmpty()
        && isRepeated(element)) {
      throw refusal(
          "line %s belongs to %s, whose lines must be adjacent: sort the lines by key"
              .formatted(line, item.label()),
          "the keys before it may be incomplete, so import again with --overwrite");
    }
    previous = Optional.of(item);
  }

  /** Stands for {@link #next} with a line that is neither an element nor a boundary. */
  void endObject() {
    previous = Optional.empty();
  }

  boolean lacksEnd() {
    return open;
  }

  private boolean isRepeated(ImportItem.Element first) {
    long digest = Unstored.ofKey(first.database(), first.name());
    return objects.size() < OBJECTS_MAX ? !objects.add(digest) : objects.contains(digest);
  }

  void end(long lines) {
    if (open || lines == 0) {
      throw cutShort(lines);
    }
  }

  private CommandFailedException cutShort(long lines) {
    return refusal(
        lines == 0
            ? "it is empty"
            : "it is cut short after line "
                + lines
                + ", since the last line of an export is "
                + ItemLines.END,
        "the import is incomplete");
  }

  /** A file is checked before the first write, but a pipe only while it is imported. */
  private CommandFailedException refusal(String why, String outcomeOfPipe) {
    return new CommandFailedException(
        ExitCode.FAILED,
        input.name()
            + ": "
            + why
            + "; "
            + (input.isRepeatable() ? "nothing was imported" : outcomeOfPipe));
  }
}
