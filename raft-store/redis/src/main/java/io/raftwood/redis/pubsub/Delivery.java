package io.raftwood.redis.pubsub;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ChannelSet;
import io.raftwood.kv.redis.DatabaseSet;

/**
 * A message for a subscriber.
 *
 * @param topic the subscription by which it comes
 * @param origin the databases that its publisher stands for
 */
public record Delivery(Topic topic, Bytes channel, Bytes payload, DatabaseSet origin) {
  /** A message of no application, such as one of Sentinel. */
  public Delivery(Topic topic, Bytes channel, Bytes payload) {
    this(topic, channel, payload, DatabaseSet.ALL);
  }

  /** Whether a user with these rights gets it. */
  public boolean reaches(DatabaseSet databases, ChannelSet channels) {
    return KeyspaceNotifications.isVisible(channel, databases)
        && channels.contains(channel)
        && (channels.isGranted() || (origin.bits() & databases.bits()) != 0);
  }

  /** The bytes of its three strings. */
  public long length() {
    return (long) topic.name().length() + channel.length() + payload.length();
  }
}
