package io.raftwood.cli.transfer;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.TextLines;
import io.raftwood.bytes.UnreadableTextException;
import io.raftwood.cli.backup.TransferProgress;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.json.MalformedJsonException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Imports the lines that {@code raftwood export} writes. Methods throw {@link
 * CommandFailedException}. Not thread-safe.
 */
final class FileImport {
  /** The checkpoint interval in lines, which is the most that a resumed run repeats. */
  private static final int STEP_LINES = 2000;

  private final ImportSink sink;
  private final TransferProgress pace;
  private final ImportPosition position;

  /** The digest of all lines read so far. */
  private final MessageDigest read;

  /** The number of lines known to be imported. */
  private long done;

  private long doneBytes;

  FileImport(ImportSink sink, TransferProgress pace, ImportPosition position) {
    this.sink = sink;
    this.pace = pace;
    this.position = position;
    this.read = sha256();
  }

  static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }

  /**
   * Skips the lines that an earlier run imported, if there was one.
   *
   * @return false if {@code lines} differ from those, and must be read again from the start
   */
  boolean passesOver(TextLines lines) {
    JSONObject begun = position.begun();
    if (begun.isEmpty()) {
      return true;
    }
    long count = begun.getLongValue("lines");
    Optional<String> line = Optional.of("");
    while (lines.lines() < count && line.isPresent()) {
      line = lines.next();
      line.ifPresent(this::count);
    }
    if (line.isEmpty() || !sum().equals(begun.getString("sha256"))) {
      read.reset();
      position.beginAnew("another file, or to this one before it was changed");
      return false;
    }
    position.goOn(begun, "lines 1 to " + count + " are");
    done = count;
    doneBytes = lines.bytes();
    return true;
  }

  private void count(String line) {
    read.update((line + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** The checksum so far. */
  private String sum() {
    try {
      return HexFormat.of().formatHex(((MessageDigest) read.clone()).digest());
    } catch (CloneNotSupportedException e) {
      throw new IllegalStateException("Java's own SHA-256 can be cloned", e);
    }
  }

  /** Imports what is left of {@code lines}. */
  void run(TextLines lines) {
    for (Optional<String> line = next(lines); line.isPresent(); line = next(lines)) {
      take(line.get(), lines.lines());
      count(line.get());
      if (lines.lines() % STEP_LINES == 0) {
        step(lines);
      }
    }
    flush(lines.lines());
    position.done();
  }

  private Optional<String> next(TextLines lines) {
    try {
      return lines.next();
    } catch (UnreadableTextException e) {
      flush(lines.lines());
      throw new CommandFailedException(
          ExitCode.FAILED, e.getMessage() + "; " + before(lines.lines()));
    }
  }

  private void step(TextLines lines) {
    flush(lines.lines());
    pace.passed("importing", lines.bytes() - doneBytes, lines.lines() - done);
    done = lines.lines();
    doneBytes = lines.bytes();
    JSONObject reached = new JSONObject();
    reached.put("lines", done);
    reached.put("sha256", sum());
    position.reached(reached);
  }

  private void take(String text, long number) {
    if (text.isBlank()) {
      return;
    }
    Consumer<ImportSink> line;
    try {
      line = ExportedLine.read(text);
    } catch (MalformedJsonException e) {
      flush(number - 1);
      throw new CommandFailedException(
          ExitCode.FAILED,
          "line "
              + number
              + " is not a valid export line: "
              + e.getMessage()
              + "; "
              + before(number));
    }
    sending(number, () -> line.accept(sink));
  }

  /** Describes the outcome of the lines before {@code number}. */
  private String before(long number) {
    if (number <= 1) {
      return "nothing was imported";
    }
    return sink.refused() == 0
        ? "the lines before it were imported; fix the line and run the import again"
        : "the lines before it were imported, except "
            + sink.refused()
            + " whose table is of another kind here; fix the line and run the import again";
  }

  private void flush(long number) {
    sending(number, sink::flush);
  }

  /** Runs {@code send}, and adds the affected line range to the message of a rejection. */
  private void sending(long number, Runnable send) {
    try {
      send.run();
    } catch (CommandFailedException e) {
      if (e.exitCode() != ExitCode.FAILED) {
        throw e;
      }
      throw new CommandFailedException(
          ExitCode.FAILED,
          e.token(),
          e.getMessage() + "\nThis affects lines " + (done + 1) + " to " + number);
    }
  }
}
