package io.raftwood.bench.wire;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The replies to {@link NatsRequests}: messages to the connection's own subject. A message with
 * headers has a status in the first of them if something failed; one without is JSON.
 */
final class NatsResponses implements ResponseFramer {
  private static final byte[] PONG = Ascii.bytes("PONG\r\n");
  private static final String FAILURE = "{\"error\"";
  private static final String HEADERS = "NATS/1.0";
  private static final int LINE_END = 2;

  private int status;
  private long bodyLeft;
  private boolean judged = true;

  @Override
  public void reset() {
    bodyLeft = 0;
    judged = true;
  }

  @Override
  public int status() {
    return status;
  }

  @Override
  public boolean scan(ByteBuffer input, ByteBuffer replies) throws IOException {
    while (bodyLeft == 0) {
      int end = Ascii.lineEnd(input);
      if (end < 0) {
        return false;
      }
      line(input, input.position(), end, replies);
      input.position(end + 1);
    }
    if (!judged) {
      if (input.remaining() < Math.min(bodyLeft, HEADERS.length() + 1)) {
        return false;
      }
      status = judge(input);
      judged = true;
    }
    int part = (int) Math.min(bodyLeft, input.remaining());
    input.position(input.position() + part);
    bodyLeft -= part;
    return bodyLeft == 0;
  }

  private void line(ByteBuffer input, int start, int end, ByteBuffer replies) throws IOException {
    switch (input.get(start)) {
      case 'M', 'H':
        String text = Ascii.text(input, start, end);
        bodyLeft = Long.parseLong(text.substring(text.lastIndexOf(' ') + 1)) + LINE_END;
        judged = false;
        break;
      case 'P':
        // PING, or the reply to one.
        if (input.get(start + 1) == 'I') {
          replies.put(PONG);
        }
        break;
      case 'I', '+':
        break;
      default:
        throw new IOException("NATS: " + Ascii.text(input, start, end));
    }
  }

  private int judge(ByteBuffer input) {
    int start = input.position();
    int length = (int) Math.min(bodyLeft, HEADERS.length() + 1);
    String text = Ascii.text(input, start, start + length);
    boolean refused = text.equals(HEADERS) && input.get(start + length - 1) == ' ';
    return refused || text.startsWith(FAILURE) ? FAILED : OK;
  }
}
