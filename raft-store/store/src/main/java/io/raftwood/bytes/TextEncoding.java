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

  private static final Bytes UTF_8_MARK = Bytes.of(0xef, 0xbb, 0xbf);
  private static final Bytes LITTLE_MARK = Bytes.of(0xff, 0xfe);
  private static final Bytes BIG_MARK = Bytes.of(0xfe, 0xff);

  /** The encoding of a text that begins with {@code head}: UTF-8, unless it says otherwise. */
  static TextEncoding of(Bytes head) {
    if (head.startsWith(UTF_8_MARK)) {
      return new TextEncoding(StandardCharsets.UTF_8, 1, UTF_8_MARK.length());
    }
    boolean little = head.startsWith(LITTLE_MARK);
    if (little || head.startsWith(BIG_MARK)) {
      return utf16(little, LITTLE_MARK.length());
    }
    if (isUtf16(head, 1)) {
      return utf16(true, 0);
    }
    return isUtf16(head, 0) ? utf16(false, 0) : UTF_8;
  }

  private static TextEncoding utf16(boolean little, int mark) {
    return new TextEncoding(
        little ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_16BE, 2, mark);
  }

  /**
   * Whether {@code head} has zeros in the high bytes of its code units, like UTF-16. The high byte
   * is at offset {@code upper} (0 or 1) of each pair. UTF-8 that contains NUL characters differs in
   * its one-byte line ends.
   */
  private static boolean isUtf16(Bytes head, int upper) {
    boolean hasLineEnd = false;
    boolean zeroInEach = true;
    for (int i = 0; i + 1 < head.length(); i += 2) {
      int high = head.at(i + upper);
      int low = head.at(i + 1 - upper);
      if (high == '\n' || high != 0 && low == '\n' || high == 0 && low == 0) {
        return false;
      }
      hasLineEnd |= low == '\n';
      zeroInEach &= high == 0;
    }
    boolean cut = head.length() % 2 == 1;
    boolean halfLineEnd = cut && upper == 0 && head.at(head.length() - 1) == '\n';
    return head.length() > 1 && (hasLineEnd || zeroInEach) && !halfLineEnd;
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
