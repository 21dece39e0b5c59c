package io.raftwood.raft.jraft;

import com.alipay.sofa.jraft.rpc.CliRequests.AddLearnersRequest;
import com.alipay.sofa.jraft.rpc.CliRequests.AddPeerRequest;
import com.alipay.sofa.jraft.rpc.CliRequests.AddPeerResponse;
import com.alipay.sofa.jraft.rpc.CliRequests.ChangePeersRequest;
import com.alipay.sofa.jraft.rpc.CliRequests.ChangePeersResponse;
import com.alipay.sofa.jraft.rpc.CliRequests.LearnersOpResponse;
import com.alipay.sofa.jraft.rpc.CliRequests.RemoveLearnersRequest;
import com.alipay.sofa.jraft.rpc.CliRequests.RemovePeerRequest;
import com.alipay.sofa.jraft.rpc.CliRequests.RemovePeerResponse;
import com.alipay.sofa.jraft.rpc.CliRequests.ResetLearnersRequest;
import com.alipay.sofa.jraft.rpc.CliRequests.ResetPeerRequest;
import com.alipay.sofa.jraft.rpc.CliRequests.TransferLeaderRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.rpc.impl.cli.GetLeaderRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.cli.GetPeersRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.cli.SnapshotRequestProcessor;
import io.raftwood.raft.PeerChanges;
import io.raftwood.raft.PeerChanges.Outcome;
import io.raftwood.raft.PeerId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * The server side of JRaft's {@code CliService}. JRaft's own processors handle queries and
 * snapshots. Changes become the desired placement ({@link PeerChanges}), which would otherwise
 * revert them; also, JRaft's own leadership transfer ignores leases. Learners and {@code resetPeer}
 * are refused.
 */
final class CliRpc {
  private static final String LEARNERS =
      "learners follow from the wanted placement: add a node, or place the group";
  private static final String RESET =
      "a majority lost for good is given up by 'raftwood admin unsafe-recover' only";
  private static final int PARTS_WITH_PRIORITY = 4;

  private CliRpc() {}

  /** Registers all processors with {@code server}. */
  static void register(RpcServer server, Executor executor, PeerChanges changes) {
    server.registerProcessor(new GetLeaderRequestProcessor(executor));
    server.registerProcessor(new GetPeersRequestProcessor(executor));
    server.registerProcessor(new SnapshotRequestProcessor(executor));
    server.registerProcessor(
        new CliChangeProcessor<>(
            AddPeerRequest.class,
            executor,
            AddPeerResponse.getDefaultInstance(),
            request -> changes.add(group(request.getGroupId()), peer(request.getPeerId())),
            done ->
                AddPeerResponse.newBuilder()
                    .addAllOldPeers(texts(done.before()))
                    .addAllNewPeers(texts(done.after()))
                    .build()));
    server.registerProcessor(
        new CliChangeProcessor<>(
            RemovePeerRequest.class,
            executor,
            RemovePeerResponse.getDefaultInstance(),
            request -> changes.remove(group(request.getGroupId()), peer(request.getPeerId())),
            done ->
                RemovePeerResponse.newBuilder()
                    .addAllOldPeers(texts(done.before()))
                    .addAllNewPeers(texts(done.after()))
                    .build()));
    server.registerProcessor(
        new CliChangeProcessor<>(
            ChangePeersRequest.class,
            executor,
            ChangePeersResponse.getDefaultInstance(),
            request ->
                changes.change(
                    group(request.getGroupId()),
                    request.getNewPeersList().stream().map(CliRpc::peer).toList()),
            done ->
                ChangePeersResponse.newBuilder()
                    .addAllOldPeers(texts(done.before()))
                    .addAllNewPeers(texts(done.after()))
                    .build()));
    server.registerProcessor(
        new CliChangeProcessor<>(
            TransferLeaderRequest.class,
            executor,
            ErrorResponse.getDefaultInstance(),
            request -> transfer(changes, request),
            done -> ErrorResponse.newBuilder().setErrorCode(0).build()));
    refuse(server, executor);
  }

  /** JRaft's client names no peer if any will do. */
  private static CompletableFuture<Outcome> transfer(
      PeerChanges changes, TransferLeaderRequest request) {
    String group = group(request.getGroupId());
    return request.hasPeerId()
        ? changes.lead(group, peer(request.getPeerId()))
        : changes.handOver(group, peer(request.getLeaderId()));
  }

  private static PeerId peer(String text) {
    // JRaft's fourth part is an election priority, which the preferred leader would override.
    if (text.split(":", -1).length == PARTS_WITH_PRIORITY) {
      throw new IllegalArgumentException(
          text
              + " has an election priority; instead, name the preferred leader first in changePeers");
    }
    return PeerId.parse(text);
  }

  private static void refuse(RpcServer server, Executor executor) {
    LearnersOpResponse learners = LearnersOpResponse.getDefaultInstance();
    server.registerProcessor(
        CliChangeProcessor.refusing(AddLearnersRequest.class, executor, learners, LEARNERS));
    server.registerProcessor(
        CliChangeProcessor.refusing(RemoveLearnersRequest.class, executor, learners, LEARNERS));
    server.registerProcessor(
        CliChangeProcessor.refusing(ResetLearnersRequest.class, executor, learners, LEARNERS));
    server.registerProcessor(
        CliChangeProcessor.refusing(
            ResetPeerRequest.class, executor, ErrorResponse.getDefaultInstance(), RESET));
  }

  /** Strips the cluster ID that follows a group's name on the wire. */
  private static String group(String onTheWire) {
    int end = onTheWire.lastIndexOf('-');
    return end < 0 ? onTheWire : onTheWire.substring(0, end);
  }

  private static List<String> texts(List<PeerId> peers) {
    return peers.stream().map(peer -> Peers.toJRaft(peer).toString()).toList();
  }
}
