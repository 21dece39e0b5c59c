package io.raftwood.bytes;

import java.util.function.LongConsumer;

/**
 * A glob pattern as in {@code KEYS}: {@code *} matches any bytes, {@code ?} one byte, {@code [a-c]}
 * and {@code [^a-c]} one byte in or outside a set, and {@code \} escapes the next byte. Immutable.
 */
public class Glob {
  private final Bytes text;

  /** Compiled lazily, since thousands of queued commands may hold patterns. */
  private volatile GlobTokens tokens;

  public Glob(Bytes text) {
    this.text = text;
  }

  public final Bytes text() {
    return text;
  }

  /** The literal prefix of every match; may be empty. */
  public final Bytes prefix() {
    return tokens().prefix();
  }

  /** Matches without a work limit, so {@code name} must be short: the cost is up to quadratic. */
  public final boolean matches(Bytes name) {
    return matches(name, steps -> {});
  }

  /**
   * Whether {@code name} matches as a whole.
   *
   * @param meter is told the steps, at the latest after one pass over the pattern; it ends the
   *     match by throwing
   */
  public final boolean matches(Bytes name, LongConsumer meter) {
    return tokens().matches(name, meter);
  }

  private GlobTokens tokens() {
    if (tokens == null) {
      tokens = new GlobTokens(text);
    }
    return tokens;
  }

  @Override
  public final boolean equals(Object other) {
    return other instanceof Glob && text.equals(((Glob) other).text);
  }

  @Override
  public final int hashCode() {
    return text.hashCode();
  }

  @Override
  public final String toString() {
    return text.toString();
  }
}
