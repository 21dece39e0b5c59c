package io.raftwood.server.http.watch;

import io.raftwood.bytes.ByteWriter;
import java.nio.charset.StandardCharsets;

/** The line format of a streamed watch response. */
enum StreamFormat {
  /** One JSON object a line. */
  JSON_LINES("application/x-ndjson", "\n"),
  /** Server-sent events: the browser keeps the id and sends it when it connects again. */
  EVENTS("text/event-stream", "\n\n");

  private final String contentType;
  private final String after;

  StreamFormat(String contentType, String after) {
    this.contentType = contentType;
    this.after = after;
  }

  String contentType() {
    return contentType;
  }

  /** Begins a line; {@code cursor} may be empty: then the browser keeps the one before. */
  void begin(ByteWriter out, String cursor) {
    if (this == EVENTS) {
      out.raw(ascii(cursor.isEmpty() ? "data: " : "id: " + cursor + "\ndata: "));
    }
  }

  /** Ends a line. */
  void end(ByteWriter out) {
    out.raw(ascii(after));
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
