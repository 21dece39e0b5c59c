package io.raftwood.bench.wire;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;

/** A request of many puts, as lines of JSON or in the binary form. Not thread-safe. */
final class BatchRequest {
  /** The distance between a batch's keys: far apart and, for most key counts, distinct. */
  private static final int STEP = 7919;

  private final byte[] before;
  private final byte[] between;
  private final byte[] behind;
  private final byte[] head;
  private final byte[] letters;
  private final byte[] digits = new byte[KeyDigits.COUNT];
  private final int keys;
  private final int valueBytes;
  private final int variety;

  /**
   * Requests with these headers.
   *
   * @param binary whether in the binary form
   * @param letters what values are taken from
   * @param variety how many there are to begin at, a power of two
   */
  BatchRequest(boolean binary, String headers, RequestShape shape, byte[] letters, int variety) {
    before =
        binary ? sized("put", "key", "bench:") : Ascii.bytes("{\"call\":\"put\",\"key\":\"bench:");
    between = binary ? value(shape.valueBytes()) : Ascii.bytes("\",\"val\":\"");
    behind = binary ? new byte[1] : Ascii.bytes("\"}\n");
    this.letters = letters;
    this.variety = variety;
    this.keys = shape.keys();
    this.valueBytes = shape.valueBytes();
    this.head =
        Ascii.bytes(
            "POST "
                + shape.base()
                + "/batch HTTP/1.1"
                + headers
                + (binary ? "Content-Type: application/x-raftwood-batch\r\n" : "")
                + "Content-Length: "
                + commandBytes() * LoadOperation.BATCH_COMMANDS
                + "\r\n\r\n");
  }

  /** Bytes of a request, at most. */
  int length() {
    return head.length + LoadOperation.BATCH_COMMANDS * commandBytes();
  }

  private int commandBytes() {
    return before.length + KeyDigits.COUNT + between.length + valueBytes + behind.length;
  }

  /** Each text behind its length; the last one is the beginning of a key. */
  private static byte[] sized(String call, String name, String keyStart) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (String text : new String[] {call, name}) {
      bytes.write(text.length());
      bytes.writeBytes(Ascii.bytes(text));
    }
    bytes.write(keyStart.length() + KeyDigits.COUNT);
    bytes.writeBytes(Ascii.bytes(keyStart));
    return bytes.toByteArray();
  }

  /** The name of a value, and its length as a varint. */
  private static byte[] value(int length) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.write("val".length());
    bytes.writeBytes(Ascii.bytes("val"));
    int rest = length;
    while (rest > 0x7f) {
      bytes.write(rest & 0x7f | 0x80);
      rest >>>= 7;
    }
    bytes.write(rest);
    return bytes.toByteArray();
  }

  /** Appends a request whose first key is number {@code key}. */
  void render(ByteBuffer target, long key, int variant) {
    target.put(head);
    for (int i = 0; i < LoadOperation.BATCH_COMMANDS; i++) {
      KeyDigits.write((key + (long) i * STEP) % keys, digits, 0);
      target.put(before).put(digits).put(between);
      target.put(letters, variant + i * STEP & (variety - 1), valueBytes).put(behind);
    }
  }
}
