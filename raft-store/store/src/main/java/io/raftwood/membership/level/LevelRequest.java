package io.raftwood.membership.level;

import static io.raftwood.cluster.ClusterFields.ID;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;

/**
 * Asks a node which feature levels it reads.
 *
 * @param clusterId the cluster meant
 * @param note the level that the node is to note first, if it has noted a lower one
 */
record LevelRequest(String clusterId, int note) {
  private static final Layout<LevelRequest> LAYOUT =
      Layout.inFormat(
          1,
          f -> new LevelRequest(f.field(LevelRequest::clusterId, ID), f.u16(LevelRequest::note)));

  Bytes encode() {
    return LAYOUT.encode(this);
  }

  static LevelRequest decode(Bytes bytes) {
    return LAYOUT.decode(bytes);
  }
}
