package io.raftwood.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import java.util.Locale;
import java.util.function.LongConsumer;

/**
 * A glob pattern as in {@code KEYS}: {@code *} matches any bytes, {@code ?} one byte, {@code [a-c]}
 * and {@code [^a-c]} one byte in or outside a set, and {@code \} escapes the next byte. Immutable.
 */
public final class GlobPattern {
  /** Matches everything. */
  public static final GlobPattern ALL = new GlobPattern(Bytes.utf8("*"));

  /** The size limit of a key. A compiled pattern is many times larger than its text. */
  private static final int BYTES_MAX = KvLimits.KEY_BYTES_MAX;

  private final Bytes text;

  /** Compiled lazily, since thousands of queued commands may hold patterns. */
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

  public Bytes text() {
    return text;
  }

  /** The literal prefix of every match; may be empty. */
  public Bytes prefix() {
    return tokens().prefix();
  }

  /** Matches without a work limit, so {@code name} must be short: the cost is up to quadratic. */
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
