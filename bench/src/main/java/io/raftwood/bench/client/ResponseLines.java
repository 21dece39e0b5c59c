package io.raftwood.bench.client;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Locale;

/** An incremental parser that splits a streaming HTTP/1.1 response into lines. Not thread-safe. */
public final class ResponseLines {
  private static final int HEAD_MAX = 16_384;

  private final Lines lines;

  /** The current status line, header line or chunk header. */
  private final StringBuilder frame = new StringBuilder();

  private byte[] line = new byte[512];
  private int length;
  private Part part = Part.STATUS;
  private int status;
  private String error = "";
  private boolean chunked;

  /** How much is left of the chunk, or of the body. */
  private long left = Long.MAX_VALUE;

  /** A consumer of lines. */
  @FunctionalInterface
  public interface Lines {
    /** The line is the first {@code length} of {@code bytes}. The caller reuses the array. */
    void take(byte[] bytes, int length);
  }

  private enum Part {
    STATUS,
    HEADERS,
    CHUNK_SIZE,
    CONTENT,
    CHUNK_END,
    TRAILERS,
    ENDED
  }

  /** Hands the lines of the body to {@code lines}; the last one needs no terminator. */
  public ResponseLines(Lines lines) {
    this.lines = lines;
  }

  /** The status; 0 until it has arrived. */
  public int status() {
    return status;
  }

  /** The header {@code Error}, or empty. */
  public String error() {
    return error;
  }

  /** Whether status and headers are known. */
  public boolean begun() {
    return part.compareTo(Part.HEADERS) > 0;
  }

  /** Whether the response is complete. */
  public boolean ended() {
    return part == Part.ENDED;
  }

  /** Parses the bytes that have arrived. */
  public void take(ByteBuffer bytes) throws IOException {
    while (bytes.hasRemaining()) {
      if (part == Part.CONTENT) {
        content(bytes);
      } else {
        frame(bytes.get());
      }
    }
  }

  private void content(ByteBuffer bytes) {
    int count = (int) Math.min(left, bytes.remaining());
    for (int at = 0; at < count; at++) {
      byte next = bytes.get();
      if (next == '\n') {
        lines.take(line, length);
        length = 0;
      } else {
        if (length == line.length) {
          line = Arrays.copyOf(line, 2 * length);
        }
        line[length] = next;
        length++;
      }
    }
    left -= count;
    if (left == 0 && chunked) {
      part = Part.CHUNK_END;
    } else if (left == 0) {
      end();
    }
  }

  private void end() {
    part = Part.ENDED;
    if (length > 0) {
      lines.take(line, length);
      length = 0;
    }
  }

  private void frame(byte next) throws IOException {
    if (next != '\n') {
      frame.append((char) (next & 0xff));
      if (frame.length() > HEAD_MAX) {
        throw new IOException("a line of the answer's head is too long");
      }
      return;
    }
    String text = frame.toString().strip();
    frame.setLength(0);
    switch (part) {
      case STATUS -> status(text);
      case HEADERS -> header(text);
      case CHUNK_SIZE -> chunk(text);
      case CHUNK_END -> part = Part.CHUNK_SIZE;
      case TRAILERS -> {
        if (text.isEmpty()) {
          end();
        }
      }
      default -> throw new IOException("something follows the answer: " + text);
    }
  }

  private void status(String text) throws IOException {
    if (!text.matches("HTTP/1\\.1 [2-5][0-9][0-9].*")) {
      throw new IOException("not a status line: " + text);
    }
    status = Integer.parseInt(text.substring(9, 12));
    part = Part.HEADERS;
  }

  private void header(String text) throws IOException {
    if (text.isEmpty()) {
      part = chunked ? Part.CHUNK_SIZE : Part.CONTENT;
      if (left == 0) {
        end();
      }
      return;
    }
    int colon = Math.max(0, text.indexOf(':'));
    String value = text.substring(colon + 1).strip();
    switch (text.substring(0, colon).toLowerCase(Locale.ROOT)) {
      case "transfer-encoding" -> chunked = true;
      case "content-length" -> left = number(value, 10);
      case "error" -> error = value;
      default -> {
        // Other headers are ignored.
      }
    }
  }

  private void chunk(String text) throws IOException {
    left = number(text.split(";", 2)[0].strip(), 16);
    part = left == 0 ? Part.TRAILERS : Part.CONTENT;
  }

  private static long number(String text, int radix) throws IOException {
    try {
      return Long.parseUnsignedLong(text, radix);
    } catch (NumberFormatException e) {
      throw new IOException("not a length: " + text, e);
    }
  }
}
