package io.raftwood.membership.report;

import static io.raftwood.cluster.ClusterFields.ID;
import static io.raftwood.cluster.ClusterFields.NAME;
import static io.raftwood.cluster.ClusterFields.PEER;
import static io.raftwood.cluster.ClusterFields.TEXT_OR_NONE;

import io.raftwood.admin.NodeStats;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Fields;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.bytes.Variants;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.ReplicaStatus;
import java.util.List;

/** Encodes reports: format byte, fields. Decoding is total. */
public final class NodeReportCodec {

  private static final List<ReplicaStatus.Role> ROLES_BY_TAG =
      List.of(
          ReplicaStatus.Role.LEADER,
          ReplicaStatus.Role.FOLLOWER,
          ReplicaStatus.Role.CANDIDATE,
          ReplicaStatus.Role.LEARNER,
          ReplicaStatus.Role.STOPPED);

  private static final List<DiskSpace> SPACES_BY_TAG =
      List.of(DiskSpace.AMPLE, DiskSpace.SHORT, DiskSpace.FULL, DiskSpace.EXHAUSTED);

  private static final Layout<ReplicaStatus> REPLICA =
      f ->
          new ReplicaStatus(
              f.text(ReplicaStatus::group),
              f.oneOf(ReplicaStatus::role, ROLES_BY_TAG),
              f.field(ReplicaStatus::leader, TEXT_OR_NONE),
              f.counter(ReplicaStatus::term),
              f.counter(ReplicaStatus::lastLogIndex),
              f.counter(ReplicaStatus::commitIndex),
              f.counter(ReplicaStatus::appliedIndex),
              f.counter(ReplicaStatus::revision),
              f.counter(ReplicaStatus::snapshotIndex),
              f.list(ReplicaStatus::voters, PEER),
              f.list(ReplicaStatus::learners, PEER));

  private static final Layout<NodeStats> FIGURES =
      f ->
          new NodeStats(
              f.text(NodeStats::version),
              f.counter(NodeStats::diskFreeBytes),
              f.counter(NodeStats::diskTotalBytes),
              f.oneOf(NodeStats::space, SPACES_BY_TAG));

  private static final Layout<NodeStats> STANDBY_FIGURES =
      f ->
          FIGURES
              .fields(f)
              .completeUntil(
                  f.varint(stats -> stats.completeUntil().orElseThrow(), 0, Long.MAX_VALUE));

  /** The tag is the number of the format. */
  private static final Layout<NodeReport> LAYOUT =
      Variants.of(NodeReport.class)
          .add(
              2,
              NodeReport.class,
              report -> report.figures().completeUntil().isPresent(),
              f -> report(f, STANDBY_FIGURES))
          .add(1, NodeReport.class, f -> report(f, FIGURES));

  private NodeReportCodec() {}

  private static NodeReport report(Fields<NodeReport> f, Layout<NodeStats> figures) {
    return new NodeReport(
        f.field(NodeReport::clusterId, ID),
        f.field(NodeReport::node, NAME),
        f.field(NodeReport::incarnation, ID),
        f.counter(NodeReport::epoch),
        f.list(NodeReport::replicas, REPLICA),
        f.field(NodeReport::figures, figures));
  }

  public static Bytes encode(NodeReport report) {
    return LAYOUT.encode(report);
  }

  /** Throws {@link MalformedBytesException}, and nothing else, when the bytes are no report. */
  public static NodeReport decode(Bytes bytes) {
    return LAYOUT.decode(bytes);
  }
}
