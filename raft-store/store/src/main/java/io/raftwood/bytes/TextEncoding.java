package io.raftwood.bytes;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * The character encoding of a text.
 *
 * @param unit bytes per code unit
 * @param mark length of the byte-order mark at the start of the text; 0 if there is none
 */
record TextEncoding(Charset charset, int unit, int mark) {
  /** UTF-8 without a byte-order mark. */
  static final TextEncoding UTF_8 = new TextEncoding(StandardCharsets.UTF_8, 1, 0);

  static final int MARK_BYTES_MAX = 3;

  private static final Bytes UTF_8_MARK = Bytes.of(0xef, 0xbb, 0xbf);
  private static final Bytes LITTLE_MARK = Bytes.of(0xff, 0xfe);
  private static final Bytes BIG_MARK = Bytes.of(0xfe, 0xff);

  /** The encoding of a text that begins with {@code head}: UTF-8, unless a mark says otherwise. */
  static TextEncoding of(Bytes head) {
    if (head.startsWith(UTF_8_MARK)) {
      return new TextEncoding(StandardCharsets.UTF_8, 1, UTF_8_MARK.length());
    }
    boolean little = head.startsWith(LITTLE_MARK);
    if (little || head.startsWith(BIG_MARK)) {
      Charset charset = little ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_16BE;
      return new TextEncoding(charset, 2, LITTLE_MARK.length());
    }
    return UTF_8;
  }

  /** Decodes the bytes; empty if they are not valid in this encoding. */
  Optional<String> decode(byte[] bytes, int from, int to) {
    String text = new String(bytes, from, to - from, charset);
    // Malformed input becomes U+FFFD, which does not encode back to the original bytes.
    boolean exact =
        text.indexOf('\ufffd') < 0
            || Arrays.equals(text.getBytes(charset), Arrays.copyOfRange(bytes, from, to));
    return exact ? Optional.of(text) : Optional.empty();
  }
}
