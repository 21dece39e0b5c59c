package io.raftwood.bench.torture.check;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Names that spread over all slots, and can be recognized in raw rows and backups. */
public final class SlotNames {
  public static final int SLOTS = 1024;

  private static final Pattern NAME = Pattern.compile("traced:[a-z0-9]+:[0-9a-f]{8}");

  /** Odd, so that different numbers get different names. */
  private static final int SPREAD = 0x9e3779b1;

  private SlotNames() {}

  /** The prefix of all names of {@code series}, which consists of lower-case letters and digits. */
  public static String prefix(String series) {
    return "traced:" + series + ":";
  }

  public static String name(String series, int number) {
    return prefix(series) + HexFormat.of().toHexDigits(number * SPREAD);
  }

  /** Every occurrence of such a name. */
  public static List<String> findIn(byte[] bytes) {
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    return NAME.matcher(text).results().map(MatchResult::group).toList();
  }

  /** The slot of any ASCII name without a hash tag. */
  public static int slot(String name) {
    return name.hashCode() & (SLOTS - 1);
  }
}
