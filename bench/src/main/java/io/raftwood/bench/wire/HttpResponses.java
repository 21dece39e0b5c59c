package io.raftwood.bench.wire;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Frames HTTP responses. Reads the status, length or chunks, {@code Connection: close} and whether
 * there is an {@code Error} header; skips everything else.
 */
final class HttpResponses implements ResponseFramer {
  private static final byte[] LENGTH = Ascii.bytes("content-length:");
  private static final byte[] CLOSE = Ascii.bytes("connection: close");
  private static final byte[] ERROR = Ascii.bytes("error:");
  private static final byte[] CODING = Ascii.bytes("transfer-encoding:");
  private static final byte[] CHUNKED = Ascii.bytes("transfer-encoding: chunked");
  private static final int STATUS_LINE_MIN = 12;
  private static final int LINE_END_BYTES = 2;
  private static final int HEX = 16;

  private int status;
  private long bodyLeft;
  private boolean headDone;

  /** Whether the size of a chunk follows behind {@link #bodyLeft} bytes. */
  private boolean chunked;

  private boolean close;
  private boolean refused;
  private boolean complete;

  @Override
  public void reset() {
    status = 0;
    bodyLeft = 0;
    headDone = false;
    chunked = false;
    close = false;
    refused = false;
    complete = false;
  }

  @Override
  public int status() {
    return status;
  }

  @Override
  public boolean refused() {
    return refused;
  }

  @Override
  public boolean close() {
    return close;
  }

  @Override
  public boolean scan(ByteBuffer input, ByteBuffer replies) throws IOException {
    if (complete) {
      reset();
    }
    while (!headDone || skipBody(input) && chunked) {
      int end = Ascii.lineEnd(input);
      if (end < 0) {
        return false;
      }
      if (headDone) {
        chunk(input, input.position(), end);
      } else {
        line(input, input.position(), end);
      }
      input.position(end + 1);
    }
    complete = bodyLeft == 0;
    return complete;
  }

  /** Whether all of the body, or of the chunk, was there. */
  private boolean skipBody(ByteBuffer input) {
    int part = (int) Math.min(bodyLeft, input.remaining());
    input.position(input.position() + part);
    bodyLeft -= part;
    return bodyLeft == 0;
  }

  private void chunk(ByteBuffer input, int start, int end) throws IOException {
    long size = 0;
    int at = start;
    for (; at < end && Character.digit(input.get(at), HEX) >= 0; at++) {
      size = size * HEX + Character.digit(input.get(at), HEX);
    }
    if (at == start) {
      throw new IOException("not the size of a chunk");
    }
    // The last chunk is followed by trailers, which look like headers, and an empty line.
    chunked = size > 0;
    headDone = chunked;
    bodyLeft = chunked ? size + LINE_END_BYTES : 0;
  }

  private void line(ByteBuffer input, int start, int end) throws IOException {
    if (status == 0) {
      if (end - start < STATUS_LINE_MIN || input.get(start) != 'H') {
        throw new IOException("not a status line");
      }
      status = (int) Ascii.number(input, start + 9, start + STATUS_LINE_MIN);
    } else if (end - start <= 1) {
      headDone = true;
    } else if (startsWith(input, start, end, LENGTH)) {
      bodyLeft = Ascii.number(input, start + LENGTH.length, end);
    } else if (startsWith(input, start, end, CLOSE)) {
      close = true;
    } else if (startsWith(input, start, end, ERROR)) {
      refused = true;
    } else if (startsWith(input, start, end, CHUNKED)) {
      chunked = true;
    } else if (startsWith(input, start, end, CODING)) {
      throw new IOException("a response in an unknown coding");
    }
  }

  private static boolean startsWith(ByteBuffer input, int start, int end, byte[] name) {
    if (end - start < name.length) {
      return false;
    }
    for (int i = 0; i < name.length; i++) {
      int next = input.get(start + i);
      int lower = next >= 'A' && next <= 'Z' ? next + 32 : next;
      if (lower != name[i]) {
        return false;
      }
    }
    return true;
  }
}
