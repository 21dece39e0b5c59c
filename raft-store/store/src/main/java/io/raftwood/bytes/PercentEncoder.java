package io.raftwood.bytes;

import java.util.HexFormat;

/**
 * Percent-encodes bytes, except some of ASCII. The JDK's encoder is for forms only: it writes a
 * space as {@code +}, and lets no caller choose what stays plain.
 */
public final class PercentEncoder {
  /** For any part of a URL: leaves only the unreserved characters. */
  public static final PercentEncoder URL = reserving("!\"#$%&'()*+,/:;<=>?@[\\]^`{|}");

  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  private final boolean[] plain = new boolean[256];

  private PercentEncoder() {}

  /** Encodes {@code reserved}, the space, and all that is not printable ASCII. */
  public static PercentEncoder reserving(String reserved) {
    PercentEncoder encoder = new PercentEncoder();
    for (int unit = '!'; unit <= '~'; unit++) {
      encoder.plain[unit] = reserved.indexOf(unit) < 0;
    }
    return encoder;
  }

  public String encode(Bytes bytes) {
    StringBuilder text = new StringBuilder(bytes.length());
    for (byte unit : bytes.unsafeArray()) {
      if (plain[unit & 0xff]) {
        text.append((char) unit);
      } else {
        text.append('%').append(HEX.toHighHexDigit(unit)).append(HEX.toLowHexDigit(unit));
      }
    }
    return text.toString();
  }
}
