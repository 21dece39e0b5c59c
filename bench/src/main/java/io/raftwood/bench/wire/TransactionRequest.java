package io.raftwood.bench.wire;

import java.nio.ByteBuffer;

/** A request that looks at one record, and stores it and another one. Not thread-safe. */
final class TransactionRequest {
  /** From the first key to the second: with most numbers of keys another one. */
  private static final int STEP = 7919;

  private static final byte[] LOOK = Ascii.bytes("{\"if-not\":\"get\",\"key\":\"bench:");
  private static final byte[] LOOKED = Ascii.bytes("\",\"val\":\"0\"}\n");
  private static final byte[] PUT = Ascii.bytes("{\"then\":\"put\",\"key\":\"bench:");
  private static final byte[] VALUE = Ascii.bytes("\",\"val\":\"");
  private static final byte[] END = Ascii.bytes("\"}\n");

  private final byte[] head;
  private final byte[] letters;
  private final byte[] digits = new byte[KeyDigits.COUNT];
  private final int keys;
  private final int valueBytes;
  private final int variety;
  private final int length;

  /**
   * Requests with these headers.
   *
   * @param letters what values are taken from
   * @param variety how many there are to begin at, a power of two
   */
  TransactionRequest(String headers, RequestShape shape, byte[] letters, int variety) {
    this.letters = letters;
    this.variety = variety;
    this.keys = shape.keys();
    this.valueBytes = shape.valueBytes();
    int put = PUT.length + KeyDigits.COUNT + VALUE.length + valueBytes + END.length;
    int body = LOOK.length + KeyDigits.COUNT + LOOKED.length + 2 * put;
    this.head =
        Ascii.bytes(
            "POST "
                + shape.base()
                + "/txn HTTP/1.1"
                + headers
                + "Content-Length: "
                + body
                + "\r\n\r\n");
    this.length = head.length + body;
  }

  int length() {
    return length;
  }

  /** Appends a request whose first key is number {@code key}. */
  void render(ByteBuffer target, long key, int variant) {
    KeyDigits.write(key, digits, 0);
    target.put(head).put(LOOK).put(digits).put(LOOKED);
    put(target, variant);
    KeyDigits.write((key + STEP) % keys, digits, 0);
    put(target, variant + STEP);
  }

  private void put(ByteBuffer target, int variant) {
    target.put(PUT).put(digits).put(VALUE);
    target.put(letters, variant & (variety - 1), valueBytes).put(END);
  }
}
