package io.raftwood.redis.pubsub;

import io.raftwood.bytes.Bytes;

/**
 * A message for a subscriber.
 *
 * @param topic the subscription by which it comes
 */
public record Delivery(Topic topic, Bytes channel, Bytes payload) {
  /** The bytes of its three strings. */
  public long length() {
    return (long) topic.name().length() + channel.length() + payload.length();
  }
}
