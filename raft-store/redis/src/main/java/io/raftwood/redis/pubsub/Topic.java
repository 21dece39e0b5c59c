package io.raftwood.redis.pubsub;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.redis.ChannelSet;
import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.RedisSyntaxException;
import java.util.function.LongConsumer;

/** The target of a subscription: a channel, a pattern or a shard channel. */
public record Topic(Kind kind, Bytes name) implements Comparable<Topic> {
  /** Large enough for the keyspace channel of the longest key. */
  public static final int CHANNEL_BYTES_MAX = KvLimits.KEY_BYTES_MAX + 64;

  public static final int PATTERN_BYTES_MAX = 1024;

  /** Ordinals are part of the format. */
  public enum Kind {
    /** A channel of {@code PUBLISH}. */
    CHANNEL,
    /** A glob pattern over the channels of {@code PUBLISH}. */
    PATTERN,
    /** A channel of {@code SPUBLISH}. */
    SHARD
  }

  /**
   * Returns this topic if a client may name it.
   *
   * @throws RedisSyntaxException when the name is too long
   */
  public Topic checked() {
    int most = isPattern() ? PATTERN_BYTES_MAX : CHANNEL_BYTES_MAX;
    if (name.length() > most) {
      throw RedisSyntaxException.of(
          "a %s has at most %d bytes, not %d"
              .formatted(isPattern() ? "pattern" : "channel", most, name.length()));
    }
    return this;
  }

  public boolean isPattern() {
    return kind == Kind.PATTERN;
  }

  /** Whether a user of {@code channels} may subscribe to this. */
  public boolean isIn(ChannelSet channels) {
    return isPattern() ? channels.containsPattern(name) : channels.contains(name);
  }

  /** As in Redis, only the empty pattern matches the empty channel; {@code *} does not. */
  public static boolean matches(GlobPattern pattern, Bytes channel, LongConsumer meter) {
    return channel.isEmpty() ? pattern.text().isEmpty() : pattern.matches(channel, meter);
  }

  @Override
  public int compareTo(Topic other) {
    return kind == other.kind ? name.compareTo(other.name) : kind.compareTo(other.kind);
  }
}
