package io.raftwood.peer.identity;

import io.raftwood.bytes.Layout;

/**
 * What a request says of its sender and its receiver.
 *
 * @param clusterId the sender's; empty if it has none
 * @param receiver the name of the node that is meant; empty if the sender has no map that tells
 */
record IdentityHeader(String clusterId, String sender, String receiver) {
  static final Layout<IdentityHeader> LAYOUT =
      Layout.inFormat(
          1,
          f ->
              new IdentityHeader(
                  f.text(IdentityHeader::clusterId),
                  f.text(IdentityHeader::sender),
                  f.text(IdentityHeader::receiver)));
}
