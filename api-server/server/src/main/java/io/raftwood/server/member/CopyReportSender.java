package io.raftwood.server.member;

import io.raftwood.bytes.Bytes;
import io.raftwood.membership.report.CopyReports;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.server.replica.ReplicaHost;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/** Reports the snapshot transfers to and from this node's replicas to all nodes, itself too. */
record CopyReportSender(
    String self, ReplicaHost replicas, CopyReports reports, PeerTransport transport) {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** Does not block. A message that is lost is made up for by the next. */
  void send(Collection<NodeAddress> others) {
    List<CopyReports.Replica> copies =
        replicas.replicas().stream()
            .map(CopyReportSender::report)
            .filter(replica -> replica.progress().isPresent() || replica.alarm().isPresent())
            .toList();
    reports.accept(self, copies);
    if (!copies.isEmpty()) {
      Bytes message = CopyReports.message(self, copies);
      for (NodeAddress other : others) {
        var unused = transport.call(other, PeerMessageKind.COPY_REPORT, message, TIMEOUT);
      }
    }
  }

  private static CopyReports.Replica report(JRaftGroup replica) {
    return new CopyReports.Replica(
        replica.group(), replica.snapshots().progress(), replica.snapshots().alarm());
  }
}
