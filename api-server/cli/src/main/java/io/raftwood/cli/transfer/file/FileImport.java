package io.raftwood.cli.transfer.file;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.transfer.cluster.ImportPosition;
import io.raftwood.cli.transfer.cluster.ImportSink;
import io.raftwood.cli.transfer.item.ImportItem;
import io.raftwood.cli.transfer.source.ImportInput;
import java.io.IOException;
import java.util.List;

/**
 * The pass over a backup or an export that writes, with its checkpoints. Methods throw {@link
 * CommandFailedException}. Not thread-safe.
 */
final class FileImport implements ImportFile.Visitor {
  /** The checkpoint interval in places. */
  private static final int STEP = 2000;

  private final ImportFile file;
  private final ImportSink sink;
  private final ItemWriter writer;
  private final TransferProgress pace;
  private final ImportPosition position;
  private final ImportSelection selection;

  /** The number of places known to be imported. */
  private long done;

  /** The places up to the latest checkpoint, which may still wait for its requests. */
  private long marked;

  private long visited;

  FileImport(
      ImportFile file,
      ImportSink sink,
      ItemWriter writer,
      TransferProgress pace,
      ImportPosition position,
      ImportSelection selection) {
    this.selection = selection;
    this.file = file;
    this.sink = sink;
    this.writer = writer;
    this.pace = pace;
    this.position = position;
  }

  /** Takes up the checkpoint of an earlier run, if any; returns how many places it skips. */
  long resume(ImportInput input) throws IOException {
    JSONObject begun = position.begun();
    if (begun.isEmpty()) {
      return 0;
    }
    long count = begun.getLongValue(file.places());
    if (file.beginsWith(count, begun.getString("sha256"))) {
      position.goOn(begun, file.places() + " 1 to " + count + " are");
      selection.goOn(begun);
      done = count;
      marked = count;
      visited = count;
      return count;
    }
    position.beginAnew("another file, or to this one before it was changed");
    if (!input.isRepeatable()) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          "%s cannot be read a second time; nothing was imported: delete %s and run the command again"
              .formatted(input.name(), position.file()));
    }
    return 0;
  }

  /** Imports what is left. */
  void run() throws IOException {
    try {
      file.read(done, this);
    } catch (ImportFile.InvalidLineException e) {
      sending(visited, sink::flush);
      throw new CommandFailedException(ExitCode.FAILED, e.getMessage() + "; " + outcomeSoFar());
    }
    sending(visited, writer::finish);
    position.done();
  }

  @Override
  public void item(long number, ImportItem item) {
    sending(number, () -> writer.add(item, this::stepIfDue));
  }

  @Override
  public void passed(long number, long bytes) {
    visited = number;
    pace.passed("importing", bytes, 1);
    sending(number, this::stepIfDue);
  }

  private void stepIfDue() {
    sink.poll();
    if (visited - marked >= STEP && writer.isBetweenKeys()) {
      long count = visited;
      marked = count;
      JSONObject reached = JSONObject.of(file.places(), count, "sha256", file.digest());
      selection.keepIn(reached);
      position.reached(reached, () -> done = count);
    }
  }

  private String outcomeSoFar() {
    if (visited == 0) {
      return "nothing was imported";
    }
    List<String> gaps = sink.gaps().list();
    return "the lines before it were imported"
        + (writer.isBetweenKeys() ? "" : " up to their last key")
        + (gaps.isEmpty() ? "" : ", except (" + String.join("; ", gaps) + ")")
        + "; fix the line and run the import again";
  }

  /** Runs {@code send}, and adds the affected range to the message of a rejection. */
  private void sending(long number, Runnable send) {
    try {
      send.run();
    } catch (CommandFailedException e) {
      if (e.exitCode() == ExitCode.UNKNOWN) {
        // The usual advice is about an option that an import does not have.
        throw new CommandFailedException(
            e.exitCode(), e.token(), e.reason() + "\nRun the import again to resume.");
      }
      if (e.exitCode() != ExitCode.FAILED) {
        throw e;
      }
      throw new CommandFailedException(
          ExitCode.FAILED,
          e.token(),
          e.getMessage() + "\nThis affects " + file.places() + " " + (done + 1) + " to " + number);
    }
  }
}
