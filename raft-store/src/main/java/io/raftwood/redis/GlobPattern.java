package io.raftwood.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import java.util.Locale;
import java.util.function.LongConsumer;

/**
 * A pattern of names as {@code KEYS} takes it: {@code *} stands for any bytes, {@code ?} for one,
 * {@code [a-c]} and {@code [^a-c]} for one of or outside a set, {@code \} takes the next byte as it
 * is. Immutable.
 */
public final class GlobPattern {
  /** Matches everything. */
  public static final GlobPattern ALL = new GlobPattern(Bytes.utf8("*"));

  /** As long as the longest key: what is made of a pattern is many times longer. */
  private static final int BYTES_MAX = KvLimits.KEY_BYTES_MAX;

  private final Bytes text;

  /** Made at the first use: thousands of commands may wait with their patterns. */
  private volatile GlobTokens tokens;

  /**
   * Every text is a pattern.
   *
   * @throws RedisSyntaxException when it is longer than a key can be
   */
  public GlobPattern(Bytes text) {
    this.text = checked(text);
  }

  private static Bytes checked(Bytes text) {
    if (text.length() > BYTES_MAX) {
      throw RedisSyntaxException.of(
          "a pattern has at most %d bytes, not %d".formatted(BYTES_MAX, text.length()));
    }
    return text;
  }

  /** For names in lower case, such as those of commands, whatever the case of {@code text}. */
  public static GlobPattern ignoringCase(Bytes text) {
    String lower = new String(checked(text).unsafeArray(), ISO_8859_1).toLowerCase(Locale.ROOT);
    return new GlobPattern(Bytes.wrap(lower.getBytes(ISO_8859_1)));
  }

  /** The pattern as it was written. */
  public Bytes text() {
    return text;
  }

  /** What all that matches begins with; may be empty. */
  public Bytes prefix() {
    return tokens().prefix();
  }

  /**
   * Whether {@code name}, which is short, matches: that takes up to its length squared in steps.
   */
  public boolean matches(Bytes name) {
    return matches(name, steps -> {});
  }

  /**
   * Whether {@code name} matches as a whole.
   *
   * @param meter is told the steps, at the latest after one pass over the pattern; it ends the
   *     match by throwing
   */
  public boolean matches(Bytes name, LongConsumer meter) {
    return tokens().matches(name, meter);
  }

  private GlobTokens tokens() {
    if (tokens == null) {
      tokens = new GlobTokens(text);
    }
    return tokens;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof GlobPattern && text.equals(((GlobPattern) other).text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
