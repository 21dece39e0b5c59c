package io.raftwood.redis;

import io.raftwood.bytes.Layout;

/**
 * The node process that owns a receipt on behalf of its clients.
 *
 * @param start drawn at random each time the node starts
 */
public record ReceiptOwner(String node, long start) {
  /** The encoding in rows, commands and messages. No encoding is a prefix of another. */
  public static final Layout<ReceiptOwner> LAYOUT =
      f -> new ReceiptOwner(f.text(ReceiptOwner::node), f.u64(ReceiptOwner::start));
}
