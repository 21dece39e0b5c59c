package io.raftwood.bytes;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * A line reader for user-written text: UTF-8, or UTF-16 that begins with a byte-order mark. Lines
 * end with LF or CRLF, the last one also with nothing. Empty lines at the end do not count.
 * Anything else is refused, never guessed or replaced.
 *
 * <p>Reads no further than to the end of a line that is asked for, as far as the input allows, and
 * holds little more than that line. Methods throw {@link UnreadableTextException}, whose message
 * names the text and the line. Not thread-safe.
 */
public final class TextLines implements Closeable {
  /** The most that is read ahead, for the first line feed or behind empty lines. */
  private static final int HEAD_BYTES = 1 << 20;

  private static final int READ_BYTES = 1 << 16;

  private final InputStream in;
  private final String name;
  private final int lineBytesMax;

  private byte[] buffer = new byte[READ_BYTES];
  private int from;
  private int to;
  private boolean atEnd;

  private TextEncoding encoding;
  private long lines;
  private long bytes;

  /** Empty lines before this input offset are known not to be trailing ones. */
  private long followedUpTo;

  /**
   * The lines of {@code in}, which the caller closes.
   *
   * @param name of the text, for messages
   * @param lineBytesMax the longest line
   */
  public TextLines(InputStream in, String name, int lineBytesMax) {
    this.in = in;
    this.name = name;
    this.lineBytesMax = lineBytesMax;
  }

  /** The lines of {@code file}, to be closed. */
  public static TextLines of(Path file, int lineBytesMax) {
    try {
      return new TextLines(Files.newInputStream(file), file.toString(), lineBytesMax);
    } catch (IOException e) {
      throw new UnreadableTextException(file + ": " + IoErrors.reason(e), e);
    }
  }

  /** Number of the last line that was read, from 1. */
  public long lines() {
    return lines;
  }

  /** The input offset just after the last line that was read. */
  public long bytes() {
    return bytes;
  }

  /**
   * Resumes after a line that an earlier reader has read.
   *
   * @param lines that reader's {@link #lines()}
   * @param bytes that reader's {@link #bytes()}
   */
  public void goOnBehind(long lines, long bytes) {
    if (lines == 0) {
      return;
    }
    begin();
    long ahead = bytes - this.bytes;
    int held = (int) Math.min(ahead, to - from);
    from += held;
    try {
      in.skipNBytes(ahead - held);
    } catch (IOException e) {
      throw new UnreadableTextException(name + " ends before line " + lines, e);
    }
    this.lines = lines;
    this.bytes = bytes;
  }

  /** The next line without its end; none at the end of the text. */
  public Optional<String> next() {
    begin();
    int length = lengthOfLine((long) lineBytesMax * encoding.unit());
    if (length <= encoding.unit() && !isFollowed()) {
      return Optional.empty();
    }
    lines++;
    if (length > (long) lineBytesMax * encoding.unit()) {
      throw new UnreadableTextException(at(lines) + " is longer than " + lineBytesMax + " bytes");
    }
    String line =
        encoding
            .decode(buffer, from, from + length)
            .orElseThrow(() -> new UnreadableTextException(at(lines) + " is not " + wanted()));
    int next = Math.min(from + length + encoding.unit(), to);
    bytes += next - from;
    from = next;
    return Optional.of(checked(line));
  }

  /** All lines that are left, each ended by LF: for a text that is read as a whole. */
  public String rest() {
    StringBuilder text = new StringBuilder();
    for (Optional<String> line = next(); line.isPresent(); line = next()) {
      text.append(line.get()).append('\n');
      if (text.length() > lineBytesMax) {
        throw new UnreadableTextException(name + " is larger than " + lineBytesMax + " bytes");
      }
    }
    return text.toString();
  }

  /**
   * The whole text, for an ASCII format that ignores what surrounds its blocks: invalid bytes are
   * replaced, and later marks are kept. The caller limits the size.
   */
  public String wholeLeniently() {
    begin();
    while (!atEnd) {
      fill();
    }
    return new String(buffer, from, to - from, encoding.charset());
  }

  @Override
  public void close() {
    try {
      in.close();
    } catch (IOException e) {
      throw new UnreadableTextException(name + ": " + IoErrors.reason(e), e);
    }
  }

  private String at(long line) {
    return name + ": line " + line;
  }

  private String wanted() {
    return encoding.unit() == 1
        ? "UTF-8; save it as UTF-8"
        : "valid UTF-16, unlike the text before it; save it as UTF-8";
  }

  private String checked(String line) {
    if (line.startsWith("\ufeff")) {
      throw new UnreadableTextException(
          at(lines)
              + " begins with a byte-order mark, as happens when files are concatenated;"
              + " delete the mark");
    }
    return line.endsWith("\r") ? line.substring(0, line.length() - 1) : line;
  }

  /** Reads the mark, and refuses a text whose first line shows that all of it would be misread. */
  private void begin() {
    if (encoding != null) {
      return;
    }
    // A typed line may be shorter than a mark, which never begins with ASCII.
    while (!atEnd && (to == 0 || buffer[0] < 0 && to < TextEncoding.MARK_BYTES_MAX)) {
      fill();
    }
    encoding = TextEncoding.of(Bytes.wrap(Arrays.copyOf(buffer, to)));
    from = encoding.mark();
    bytes = from;
    int length = lengthOfLine(HEAD_BYTES);
    // The zero of a little-endian line feed comes after it.
    if (encoding.mark() == 0 && has('\0', Math.min(from + length + 2, to))) {
      throw new UnreadableTextException(
          at(1)
              + " has or is followed by a zero byte, as binary data and UTF-16 without a byte-order mark do;"
              + " save it as UTF-8 text");
    }
    if (from + length == to && has('\r', to - encoding.unit())) {
      throw new UnreadableTextException(
          at(1) + " ends with a carriage return (CR) alone; save it with LF or CRLF line endings");
    }
  }

  private boolean has(char wanted, int end) {
    for (int i = from; i + encoding.unit() <= end; i += encoding.unit()) {
      if (unit(i) == wanted) {
        return true;
      }
    }
    return false;
  }

  /** Bytes from {@code from} to the end of the line or of the text, or more than {@code most}. */
  private int lengthOfLine(long most) {
    int length = 0;
    int step = encoding.unit();
    while (true) {
      length = (step == 1 ? byteLineFeed(from + length) : unitLineFeed(from + length)) - from;
      if (from + length + step <= to) {
        return length;
      }
      if (atEnd || length > most) {
        return to - from;
      }
      fill();
    }
  }

  /** The next line feed in the buffer, or its end. The JIT unrolls only a loop this plain. */
  private int byteLineFeed(int start) {
    int at = start;
    while (at < to && buffer[at] != '\n') {
      at++;
    }
    return at;
  }

  private int unitLineFeed(int start) {
    int at = start;
    while (at + encoding.unit() <= to && unit(at) != '\n') {
      at += encoding.unit();
    }
    return at;
  }

  /** Whether anything but line ends follows. */
  private boolean isFollowed() {
    if (bytes < followedUpTo) {
      return true;
    }
    int length = 0;
    while (true) {
      for (; from + length + encoding.unit() <= to; length += encoding.unit()) {
        int unit = unit(from + length);
        if (unit != '\n' && unit != '\r') {
          followedUpTo = bytes + length;
          return true;
        }
      }
      if (atEnd) {
        return from + length < to;
      }
      if (length >= HEAD_BYTES) {
        // Too many to buffer. They count as lines even if nothing follows.
        followedUpTo = bytes + length;
        return true;
      }
      fill();
    }
  }

  private int unit(int at) {
    if (encoding.unit() == 1) {
      return buffer[at];
    }
    boolean little = encoding.charset().equals(StandardCharsets.UTF_16LE);
    int low = buffer[little ? at : at + 1] & 0xff;
    int high = buffer[little ? at + 1 : at] & 0xff;
    return high << 8 | low;
  }

  /** Reads on, at least a byte unless the input ends. */
  private void fill() {
    if (from > 0) {
      System.arraycopy(buffer, from, buffer, 0, to - from);
      to -= from;
      from = 0;
    }
    if (to == buffer.length) {
      buffer = Arrays.copyOf(buffer, 2 * buffer.length);
    }
    try {
      int count = in.read(buffer, to, Math.min(buffer.length - to, READ_BYTES));
      atEnd = count < 0;
      to += Math.max(count, 0);
    } catch (IOException e) {
      String where = lines == 0 ? name : name + " behind line " + lines;
      throw new UnreadableTextException(where + ": " + IoErrors.reason(e), e);
    }
  }
}
