package io.raftwood.cli.text;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/**
 * The printer of results. Rows are streamed, so a table column has a fixed width for its type
 * instead of that of its widest cell. Methods throw {@link CommandFailedException} if writing to
 * standard output fails. Not thread-safe.
 */
public final class Results {
  private static final int BUFFER_BYTES = 65_536;
  private static final int NUMBER_WIDTH = 8;
  private static final int TEXT_WIDTH = 24;
  private static final Bytes LINE_END = Bytes.of('\n');

  private final OutputStream out;
  private final Output form;
  private final boolean lineEnds;
  private boolean titled;

  /**
   * Prints to {@code out} as {@code form}.
   *
   * @param lineEnds whether a newline is appended to a raw value
   */
  public Results(OutputStream out, Output form, boolean lineEnds) {
    this.out = new BufferedOutputStream(out, BUFFER_BYTES);
    this.form = form;
    this.lineEnds = lineEnds;
  }

  /**
   * Prints a command's single result. Raw output has only {@code main}, followed by a newline if
   * {@code lineEnds} is set or the value is not a byte string.
   */
  public void one(List<Cell> row, Cell main) {
    if (form != Output.raw) {
      row(row);
    } else {
      write(main.bytes());
      if (lineEnds || main.text().isPresent()) {
        write(LINE_END);
      }
    }
    flush();
  }

  /** Prints a result without a value; raw output is empty. */
  public void absent(List<Cell> row) {
    if (form != Output.raw) {
      row(row);
    }
    flush();
  }

  /** Prints one of several rows, which must all have the same cell names. */
  public void row(List<Cell> row) {
    switch (form) {
      case table -> {
        if (!titled) {
          write(Bytes.utf8(line(row, row.stream().map(Cell::title).toList())));
          titled = true;
        }
        write(Bytes.utf8(line(row, row.stream().map(Cell::shown).toList())));
      }
      case json -> write(Bytes.utf8(Cell.jsonLine(row)));
      case raw -> {
        for (int at = 0; at < row.size(); at++) {
          write(row.get(at).bytes());
          write(at < row.size() - 1 ? Bytes.of('\t') : LINE_END);
        }
      }
      default -> throw new IllegalStateException("no such form: " + form);
    }
  }

  /** Whether rows are printed as JSON objects, which need not all have the same cells. */
  public boolean hasObjects() {
    return form == Output.json;
  }

  /** Prints a line of text in any output format. */
  public void line(String text) {
    write(Bytes.utf8(text));
    write(LINE_END);
  }

  private static String line(List<Cell> row, List<String> texts) {
    StringBuilder line = new StringBuilder();
    for (int at = 0; at < row.size(); at++) {
      String text = texts.get(at);
      int width = row.get(at).text().isPresent() ? NUMBER_WIDTH : TEXT_WIDTH;
      boolean last = at == row.size() - 1;
      line.append(text).append(" ".repeat(last ? 0 : Math.max(width - text.length(), 0) + 2));
    }
    return line.append('\n').toString();
  }

  public void flush() {
    try {
      out.flush();
    } catch (IOException e) {
      throw closed(e);
    }
  }

  private void write(Bytes bytes) {
    try {
      out.write(bytes.unsafeArray());
    } catch (IOException e) {
      throw closed(e);
    }
  }

  private static CommandFailedException closed(IOException e) {
    String reason = String.valueOf(e.getMessage());
    // A reader that closes the pipe early ("| head") needs no message.
    return new CommandFailedException(
        ExitCode.FAILED,
        reason.contains("Broken pipe") ? "" : "cannot write to standard output: " + reason);
  }
}
