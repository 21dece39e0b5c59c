package io.raftwood.server.http.watch;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.server.client.Outcome;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.Reply;
import io.raftwood.watch.ChangeRead;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/** A long-poll response: the available changes, and the cursor for the next request. */
final class LongPollResponse implements WatchResponse {
  private static final int FULL_BYTES = 1 << 20;
  private static final byte[] START = ascii("{\"changes\":[");

  private final ApiExchange call;
  private final boolean withValues;
  private final Function<WatchCursor, String> cursors;
  private ByteWriter changes = new ByteWriter().raw(START);
  private int sentBytes;
  private boolean over;

  /** Responds to {@code call}; {@code cursors} encodes cursors as text. */
  LongPollResponse(ApiExchange call, WatchSpec order, Function<WatchCursor, String> cursors) {
    this.call = call;
    this.withValues = order.withValues();
    this.cursors = cursors;
  }

  @Override
  public boolean isReady() {
    return !over;
  }

  @Override
  public void add(WatchScan.Sent sent) {
    changes = ChangeJson.withCapacity(changes, sent.lineBytesMax());
    separate();
    ChangeJson.write(changes, sent.change(), withValues);
    changes.u8('}');
  }

  @Override
  public void synced(WatchCursor cursor) {
    separate();
    changes.raw(ascii("{\"op\":\"synced\"}"));
  }

  private void separate() {
    if (bytes() > 0) {
      changes.u8(',');
    }
  }

  @Override
  public int bytes() {
    return changes.length() - START.length;
  }

  @Override
  public long heldBytes() {
    return 2L * changes.length() + sentBytes;
  }

  @Override
  public boolean isFull() {
    return bytes() >= FULL_BYTES;
  }

  @Override
  public void send(WatchCursor cursor) {
    over = true;
    Bytes json = changes.raw(ascii("],\"cursor\":\"" + cursors.apply(cursor) + "\"}")).toBytes();
    changes = new ByteWriter().raw(START);
    sentBytes = json.length();
    call.respond(Reply.body(Outcome.OK, json, "application/json"));
  }

  @Override
  public void gone(ChangeRead.Reason reason) {
    refuse(Reply.of(Outcome.GONE, reason.text()));
  }

  @Override
  public void refuse(Reply why) {
    over = true;
    call.respond(why);
  }

  /** Does nothing: the write timeout already covers an ordinary response. */
  @Override
  public void abortIfStalled(long nanos) {}

  @Override
  public void end(WatchCursor cursor) {
    send(cursor);
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
