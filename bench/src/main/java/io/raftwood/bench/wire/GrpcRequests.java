package io.raftwood.bench.wire;

import java.io.ByteArrayOutputStream;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Puts, gets and ranges for etcd's {@code KV} service: HTTP/2 frames with a protobuf message each.
 * A get is linearizable unless the load's consistency is {@code local} (etcd's {@code
 * serializable}).
 */
final class GrpcRequests implements Requests {
  /** A request is one DATA frame, and fits into the window that the server begins with. */
  static final int VALUE_BYTES_MAX = 16_000;

  private static final int HEAD_MAX = 512;
  private static final int HEADERS = 1;
  private static final int DATA = 0;
  private static final int SETTINGS = 4;
  private static final int WINDOW_UPDATE = 8;
  private static final int END_STREAM = 1;
  private static final int END_HEADERS = 4;
  private static final int INITIAL_WINDOW = 4;
  private static final byte[] PREFACE = Ascii.bytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");

  /** What {@code serializable = true} looks like. */
  private static final byte[] SERIALIZABLE = {0x38, 1};

  private final byte[] putHead;
  private final byte[] getHead;
  private final byte[] getTail;
  private final byte[] key = Ascii.bytes("bench:" + "0".repeat(KeyDigits.COUNT));
  private final int valueBytes;
  private final RandomPayloads noise;
  private int stream = 1;

  GrpcRequests(InetSocketAddress endpoint, RequestShape shape) {
    valueBytes = shape.valueBytes();
    if (valueBytes > VALUE_BYTES_MAX) {
      throw new IllegalArgumentException("value-bytes over gRPC: 1.." + VALUE_BYTES_MAX);
    }
    noise = new RandomPayloads(shape);
    putHead = head(endpoint, "Put");
    getHead = head(endpoint, "Range");
    getTail = shape.consistency().equals(Optional.of("local")) ? SERIALIZABLE : new byte[0];
  }

  /** The header block, without use of the table that both sides would have to keep. */
  private static byte[] head(InetSocketAddress endpoint, String method) {
    ByteArrayOutputStream block = new ByteArrayOutputStream();
    // Entries 3 and 6 of the static table: ":method: POST", ":scheme: http".
    block.write(0x83);
    block.write(0x86);
    // Names 4, 1 and 31 of it: ":path", ":authority", "content-type".
    block.write(4);
    text(block, "/etcdserverpb.KV/" + method);
    block.write(1);
    text(block, endpoint.getHostString() + ":" + endpoint.getPort());
    block.write(0x0f);
    block.write(31 - 15);
    text(block, "application/grpc");
    block.write(0);
    text(block, "te");
    text(block, "trailers");
    return block.toByteArray();
  }

  private static void text(ByteArrayOutputStream block, String value) {
    block.write(value.length());
    block.writeBytes(Ascii.bytes(value));
  }

  @Override
  public int requestBytesMax(LoadOperation operation) {
    return HEAD_MAX + valueBytes;
  }

  /** Opens the flow-control windows wide, so that the server never waits to send. */
  @Override
  public void greet(ByteBuffer target) {
    stream = 1;
    target.put(PREFACE);
    frame(target, Short.BYTES + Integer.BYTES, SETTINGS, 0, 0);
    target.putShort((short) INITIAL_WINDOW).putInt(Integer.MAX_VALUE);
    frame(target, Integer.BYTES, WINDOW_UPDATE, 0, 0);
    target.putInt(GrpcResponses.WINDOW_STEP);
  }

  @Override
  public void render(ByteBuffer target, LoadOperation operation, long number, int variant) {
    boolean put = operation == LoadOperation.PUT;
    boolean range = operation == LoadOperation.RANGE;
    if (!put && !range && operation != LoadOperation.GET) {
      throw new IllegalArgumentException("no " + operation + " for etcd");
    }
    byte[] head = put ? putHead : getHead;
    frame(target, head.length, HEADERS, END_HEADERS, stream);
    target.put(head);
    KeyDigits.write(number, key, key.length - KeyDigits.COUNT);
    int data = target.position();
    frame(target, 0, DATA, END_STREAM, stream);
    int message = target.position();
    target.put((byte) 0).putInt(0);
    // Field 1 is the key, field 2 the value, or the first key behind a range.
    int keyBytes = range ? key.length - KeyDigits.COUNT + KeyDigits.SHARED : key.length;
    target.put((byte) 0x0a).put((byte) keyBytes).put(key, 0, keyBytes);
    if (range) {
      key[keyBytes - 1]++;
      target.put((byte) 0x12).put((byte) keyBytes).put(key, 0, keyBytes);
    }
    if (put) {
      target.put((byte) 0x12);
      length(target, valueBytes);
      noise.put(target, variant);
    } else {
      target.put(getTail);
    }
    int length = target.position() - message;
    target.putInt(message + 1, length - 1 - Integer.BYTES);
    target.putInt(data, length << Byte.SIZE | DATA);
    stream += 2;
  }

  /** A varint. */
  private static void length(ByteBuffer target, int value) {
    int rest = value;
    while (rest > 0x7f) {
      target.put((byte) (rest | 0x80));
      rest >>>= 7;
    }
    target.put((byte) rest);
  }

  /** Appends what a frame begins with. */
  static void frame(ByteBuffer target, int length, int type, int flags, int stream) {
    target.putInt(length << Byte.SIZE | type).put((byte) flags).putInt(stream);
  }
}
