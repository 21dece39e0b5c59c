package io.raftwood.cli.tree;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.PercentEncoder;
import io.raftwood.bytes.TextLines;
import java.io.ByteArrayOutputStream;
import java.util.Optional;

/** Cuts the lines of a file into bodies of {@code POST /dt/load}. Not thread-safe. */
final class LoadChunks {
  /** A body ends after the line with which it reaches this size. */
  private static final int BODY_BYTES = 1 << 20;

  /** The largest key and value with every byte percent-encoded, plus the tab. */
  static final int LINE_MAX = 3 * (4096 + 1_048_576) + 1;

  private final TextLines lines;
  private final LineSyntax form;
  private final int linesMax;

  /**
   * The syntax of the input lines.
   *
   * @param plain whether they are plain text rather than percent-encoded
   * @param value the value for plain lines without a tab
   */
  record LineSyntax(boolean plain, Bytes value) {}

  /**
   * A body.
   *
   * @param firstLine the number of its first line in the file, from 1
   * @param lines number of its lines
   */
  record Chunk(Bytes body, long firstLine, int lines) {
    long lastLine() {
      return firstLine + lines - 1;
    }
  }

  LoadChunks(TextLines lines, LineSyntax form, int linesMax) {
    this.lines = lines;
    this.form = form;
    this.linesMax = linesMax;
  }

  /** Number of bytes taken from the input so far. */
  long bytesRead() {
    return lines.bytes();
  }

  /** The next body; none at the end. */
  Optional<Chunk> next() {
    long first = lines.lines() + 1;
    int count = 0;
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    while (count < linesMax && body.size() < BODY_BYTES) {
      Optional<String> line = lines.next();
      if (line.isEmpty()) {
        break;
      }
      body.writeBytes(encoded(line.get()).unsafeArray());
      body.write('\n');
      count++;
    }
    return count == 0
        ? Optional.empty()
        : Optional.of(new Chunk(Bytes.wrap(body.toByteArray()), first, count));
  }

  private Bytes encoded(String line) {
    if (!form.plain) {
      return Bytes.utf8(line);
    }
    int tab = line.indexOf('\t');
    Bytes key = Bytes.utf8(tab < 0 ? line : line.substring(0, tab));
    Bytes value = tab < 0 ? form.value : Bytes.utf8(line.substring(tab + 1));
    return Bytes.utf8(PercentEncoder.URL.encode(key) + "\t" + PercentEncoder.URL.encode(value));
  }
}
