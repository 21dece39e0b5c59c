package io.raftwood.redis.pubsub;

import io.raftwood.bytes.Layout;

/**
 * A node as the owner of subscriptions, at one of its updates.
 *
 * @param life rises with each start of the node
 * @param serial counts the updates of that life, from 1
 */
public record Holder(String node, long life, long serial) {
  /** The encoding in commands and rows. */
  public static final Layout<Holder> LAYOUT =
      f -> new Holder(f.text(Holder::node), f.varint(Holder::life), f.varint(Holder::serial));
}
