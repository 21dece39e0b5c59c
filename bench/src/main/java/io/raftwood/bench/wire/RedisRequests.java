package io.raftwood.bench.wire;

import java.nio.ByteBuffer;

/** One or several {@code SET} or {@code GET}. */
final class RedisRequests implements Requests {
  private static final int HEAD_MAX = 256;
  private static final String KEY = "$16\r\nbench:";
  private static final byte[] WAIT = Ascii.bytes("*3\r\n$4\r\nWAIT\r\n$1\r\n1\r\n$4\r\n5000\r\n");
  private static final byte[] SET = Ascii.bytes("*3\r\n$3\r\nSET\r\n" + KEY);
  private static final byte[] GET = Ascii.bytes("*2\r\n$3\r\nGET\r\n" + KEY);
  private static final byte[] END = Ascii.bytes("\r\n");

  /** Between the keys of one request: neighbours would favour a store that keeps keys in order. */
  private static final long STRIDE = 1_000_003;

  private final byte[] digits = new byte[KeyDigits.COUNT];
  private final byte[] length;
  private final RequestShape shape;
  private final boolean waits;
  private final RandomPayloads noise;

  /** If it {@code waits}, one {@code WAIT 1} follows the writes: a replica has them, too. */
  static Requests of(RequestShape shape, boolean waits) {
    return shape
        .redisLoad()
        .<Requests>map(load -> new RedisLoadRequests(load, shape, waits))
        .orElseGet(() -> new RedisRequests(shape, waits));
  }

  private RedisRequests(RequestShape shape, boolean waits) {
    this.shape = shape;
    this.waits = waits;
    length = Ascii.bytes("\r\n$" + shape.valueBytes() + "\r\n");
    noise = new RandomPayloads(shape);
  }

  @Override
  public int requestBytesMax(LoadOperation operation) {
    return Math.multiplyExact(shape.calls(), HEAD_MAX + shape.valueBytes());
  }

  @Override
  public void render(ByteBuffer target, LoadOperation operation, long key, int variant) {
    for (int call = 0; call < shape.calls(); call++) {
      renderCall(target, operation, (key + call * STRIDE) % shape.keys(), variant + call);
    }
    if (waits && operation == LoadOperation.PUT) {
      target.put(WAIT);
    }
  }

  private void renderCall(ByteBuffer target, LoadOperation operation, long key, int variant) {
    KeyDigits.write(key, digits, 0);
    switch (operation) {
      case PUT:
        target.put(SET).put(digits).put(length);
        noise.put(target, variant);
        target.put(END);
        break;
      case GET:
        target.put(GET).put(digits).put(END);
        break;
      default:
        throw new IllegalArgumentException("no " + operation + " for Redis");
    }
  }
}
