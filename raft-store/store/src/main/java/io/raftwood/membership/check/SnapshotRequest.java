package io.raftwood.membership.check;

import static io.raftwood.cluster.ClusterFields.ID;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.membership.placement.MembershipStepReply;

/**
 * Asks a node to have its replica of a group take a snapshot now; the reply is a {@link
 * MembershipStepReply}.
 *
 * @param clusterId the cluster meant
 * @param group the group's name
 */
public record SnapshotRequest(String clusterId, String group) {
  private static final Layout<SnapshotRequest> LAYOUT =
      Layout.inFormat(
          1,
          f ->
              new SnapshotRequest(
                  f.field(SnapshotRequest::clusterId, ID), f.text(SnapshotRequest::group)));

  public Bytes encode() {
    return LAYOUT.encode(this);
  }

  public static SnapshotRequest decode(Bytes bytes) {
    return LAYOUT.decode(bytes);
  }
}
