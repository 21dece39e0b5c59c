package io.raftwood.server.http.watch;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.Reply;
import io.raftwood.server.http.call.StreamedResponse;
import io.raftwood.watch.ChangeRead;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/** A streamed watch response, one line per change. The head is sent with the first line. */
final class StreamingResponse implements WatchResponse {
  /** The bytes sent at a time; a single change can be larger. */
  private static final int FULL_BYTES = 32 << 10;

  private static final int CAPACITY = 1024;

  private final ApiExchange call;
  private final StreamFormat form;
  private final boolean withValues;
  private final Function<WatchCursor, String> cursors;
  private StreamedResponse stream;
  private ByteWriter lines = new ByteWriter(CAPACITY);
  private int sentBytes;
  private boolean over;

  /** Responds to {@code call}; {@code cursors} encodes cursors as text. */
  StreamingResponse(ApiExchange call, WatchSpec order, Function<WatchCursor, String> cursors) {
    this.call = call;
    this.form = order.form();
    this.withValues = order.withValues();
    this.cursors = cursors;
  }

  @Override
  public boolean isReady() {
    return !over && (stream == null || stream.isReady());
  }

  @Override
  public void add(WatchScan.Sent sent) {
    String cursor = cursors.apply(sent.cursor());
    lines = ChangeJson.withCapacity(lines, sent.lineBytesMax());
    form.begin(lines, cursor);
    ChangeJson.write(lines, sent.change(), withValues);
    finish(cursor);
  }

  @Override
  public void synced(WatchCursor cursor) {
    mark("synced", cursor);
  }

  private void mark(String op, WatchCursor cursor) {
    String text = cursors.apply(cursor);
    form.begin(lines, text);
    lines.raw(ascii("{\"op\":\"" + op + "\""));
    finish(text);
  }

  private void finish(String cursor) {
    form.end(lines.raw(ascii(",\"cursor\":\"" + cursor + "\"}")));
  }

  @Override
  public int bytes() {
    return lines.length();
  }

  @Override
  public long heldBytes() {
    return 2L * lines.length() + (isReady() ? 0 : sentBytes);
  }

  @Override
  public boolean isFull() {
    return lines.length() >= FULL_BYTES;
  }

  @Override
  public void send(WatchCursor cursor) {
    if (lines.length() == 0) {
      mark("progress", cursor);
    }
    write();
  }

  private void write() {
    Bytes piece = lines.toBytes();
    lines = new ByteWriter(CAPACITY);
    if (stream == null) {
      stream = call.stream(form.contentType());
    }
    if (stream.isReady()) {
      sentBytes = piece.length();
      stream.write(piece);
    }
  }

  @Override
  public void gone(ChangeRead.Reason reason) {
    if (stream == null) {
      refuse(Reply.of(Outcome.GONE, reason.text()));
      return;
    }
    form.begin(lines, "");
    form.end(lines.raw(ascii("{\"op\":\"gone\",\"reason\":\"" + reason.text() + "\"}")));
    write();
    close();
  }

  @Override
  public void end(WatchCursor cursor) {
    if (stream == null) {
      refuse(Reply.of(Outcome.NOT_READY));
      return;
    }
    if (stream.isReady()) {
      send(cursor);
    }
    close();
  }

  @Override
  public void refuse(Reply why) {
    if (stream == null) {
      over = true;
      call.respond(why);
    } else {
      close();
    }
  }

  @Override
  public void abortIfStalled(long nanos) {
    if (stream != null && stream.stalledNanos() > nanos) {
      over = true;
      stream.abort();
    }
  }

  private void close() {
    over = true;
    stream.end();
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
