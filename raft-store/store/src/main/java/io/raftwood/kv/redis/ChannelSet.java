package io.raftwood.kv.redis;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Glob;
import io.raftwood.bytes.GlobUnion;
import io.raftwood.bytes.Layout;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** The pub/sub channels that a user may use: those that match one of some patterns. Immutable. */
public final class ChannelSet {
  /** Small, because each script call of the user carries the patterns into the log. */
  private static final int BYTES_MAX = 512;

  private static final int PATTERNS_MAX = 32;
  private static final Glob ANY = new Glob(Bytes.utf8("*"));

  /** What {@link #parse} accepts. */
  public static final String RULE =
      "'default', 'all', 'none', or up to %d patterns without spaces, separated by commas, of %d bytes in total"
          .formatted(PATTERNS_MAX, BYTES_MAX);

  /** Tells a grant from the default. Builds that do not know of grants read it as one {@code *}. */
  private static final List<Glob> ANY_TWICE = List.of(ANY, ANY);

  /** The default: any channel, but without a {@linkplain #isGranted grant}. */
  public static final ChannelSet ALL = new ChannelSet(List.of(ANY));

  public static final ChannelSet ALL_GRANTED = new ChannelSet(ANY_TWICE);
  public static final ChannelSet NONE = new ChannelSet(List.of());

  private static final Layout<Glob> PATTERN = f -> new Glob(f.sized(Glob::text, 1, BYTES_MAX));

  public static final Layout<ChannelSet> LAYOUT =
      f -> new ChannelSet(f.list(set -> set.patterns, PATTERN, PATTERNS_MAX));

  private final List<Glob> patterns;

  /** Compiled lazily, since most scripts that carry the patterns publish nothing. */
  private volatile GlobUnion union;

  public ChannelSet(List<Glob> patterns) {
    this.patterns =
        patterns.contains(ANY) && !patterns.equals(ANY_TWICE)
            ? List.of(ANY)
            : List.copyOf(patterns);
  }

  /** Empty unless {@code text} follows the {@link #RULE}. */
  public static Optional<ChannelSet> parse(String text) {
    return switch (text) {
      case "default" -> Optional.of(ALL);
      case "all" -> Optional.of(ALL_GRANTED);
      case "none" -> Optional.of(NONE);
      default -> parsePatterns(text).map(set -> set.isAll() ? ALL_GRANTED : set);
    };
  }

  private static Optional<ChannelSet> parsePatterns(String text) {
    String[] parts = text.split(",", -1);
    if (Bytes.utf8(text).length() > BYTES_MAX
        || parts.length > PATTERNS_MAX
        || !Stream.of(parts).allMatch(part -> part.matches("[^\\p{Z}\\p{Cc}\\x{fffd}]+"))) {
      return Optional.empty();
    }
    return Optional.of(
        new ChannelSet(Stream.of(parts).distinct().map(Bytes::utf8).map(Glob::new).toList()));
  }

  public boolean isAll() {
    return !patterns.isEmpty() && patterns.getFirst().equals(ANY);
  }

  /**
   * Whether an admin has named these channels. Only then do they carry other databases' messages.
   */
  public boolean isGranted() {
    return !equals(ALL);
  }

  /** Takes at most nine steps for each byte of {@code channel}, so I/O threads need no meter. */
  public boolean contains(Bytes channel) {
    return contains(channel, steps -> {});
  }

  /** Tells {@code meter} the steps of matching. A user of all channels takes none. */
  public boolean contains(Bytes channel, LongConsumer meter) {
    return isAll() || union().matches(channel, meter);
  }

  private GlobUnion union() {
    if (union == null) {
      union = new GlobUnion(patterns);
    }
    return union;
  }

  /** As in Redis, a subscriber's pattern must literally be one of the user's. */
  public boolean containsPattern(Bytes pattern) {
    return isAll() || patterns.stream().map(Glob::text).anyMatch(pattern::equals);
  }

  /** What this set adds to the length of a command that carries it. */
  public int bytes() {
    return isAll() ? 0 : LAYOUT.encode(this).length();
  }

  public List<String> texts() {
    return patterns.stream().distinct().map(pattern -> pattern.text().toUtf8()).toList();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ChannelSet set && patterns.equals(set.patterns);
  }

  @Override
  public int hashCode() {
    return patterns.hashCode();
  }

  @Override
  public String toString() {
    return patterns.toString();
  }
}
