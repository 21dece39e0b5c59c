package io.raftwood.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Glob;
import io.raftwood.kv.KvLimits;
import java.util.Locale;

/** A glob pattern that a client has sent. */
public final class GlobPattern extends Glob {
  /** Matches everything. */
  public static final GlobPattern ALL = new GlobPattern(Bytes.utf8("*"));

  /** The size limit of a key. A compiled pattern is many times larger than its text. */
  private static final int BYTES_MAX = KvLimits.KEY_BYTES_MAX;

  /**
   * Every text is a pattern.
   *
   * @throws RedisSyntaxException when it is longer than a key can be
   */
  public GlobPattern(Bytes text) {
    super(checked(text));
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
}
