package io.raftwood.bench.wire;

import java.nio.ByteBuffer;
import java.util.UUID;

/** Messages that put a value into the bucket {@link #BUCKET} of JetStream, or ask for one. */
public final class NatsRequests implements Requests {
  /** The bucket; whoever starts the servers makes it. */
  public static final String BUCKET = "bench";

  private static final int HEAD_MAX = 512;
  private static final byte[] END = Ascii.bytes("\r\n");

  private final byte[] greeting;
  private final byte[] put;
  private final byte[] putTail;
  private final byte[] get;
  private final byte[] getTail;
  private final byte[] digits = new byte[KeyDigits.COUNT];
  private final int valueBytes;
  private final RandomPayloads noise;

  NatsRequests(RequestShape shape) {
    String inbox = "_INBOX." + UUID.randomUUID().toString().replace("-", "");
    String subject = "$KV." + BUCKET + ".bench:";
    greeting =
        Ascii.bytes(
            "CONNECT {\"verbose\":false,\"headers\":true,\"no_responders\":true}\r\nSUB "
                + inbox
                + " 1\r\n");
    valueBytes = shape.valueBytes();
    put = Ascii.bytes("PUB " + subject);
    putTail = Ascii.bytes(" " + inbox + " " + valueBytes + "\r\n");
    get = Ascii.bytes("PUB $JS.API.DIRECT.GET.KV_" + BUCKET + "." + subject);
    getTail = Ascii.bytes(" " + inbox + " 0\r\n\r\n");
    noise = new RandomPayloads(shape);
  }

  @Override
  public int requestBytesMax(LoadOperation operation) {
    return HEAD_MAX + valueBytes;
  }

  @Override
  public void greet(ByteBuffer target) {
    target.put(greeting);
  }

  @Override
  public void render(ByteBuffer target, LoadOperation operation, long key, int variant) {
    KeyDigits.write(key, digits, 0);
    switch (operation) {
      case PUT:
        target.put(put).put(digits).put(putTail);
        noise.put(target, variant);
        target.put(END);
        break;
      case GET:
        target.put(get).put(digits).put(getTail);
        break;
      default:
        throw new IllegalArgumentException("no " + operation + " for NATS");
    }
  }
}
