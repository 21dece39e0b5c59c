package io.raftwood.raft.jraft.patch;

import com.alipay.remoting.exception.DeserializationException;
import com.alipay.remoting.rpc.protocol.RpcDeserializeLevel;
import com.alipay.remoting.rpc.protocol.RpcRequestCommand;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import io.netty.channel.Channel;
import io.raftwood.peer.tls.BoundPeer;
import java.util.Optional;

/**
 * Ends connections on which a node speaks as another one: JRaft 1.4.1 believes the address that a
 * message gives as its sender's.
 */
final class Senders {
  private Senders() {}

  /** Whether the peer on {@code channel} may send this request; always true without TLS. */
  static boolean allow(Channel channel, RpcRequestCommand request) throws DeserializationException {
    Optional<BoundPeer> peer = BoundPeer.of(channel);
    if (peer.isEmpty()) {
      return true;
    }
    request.deserialize(RpcDeserializeLevel.DESERIALIZE_ALL);
    if (peer.get().mayAsk(claimed(request.getRequestObject()))) {
      return true;
    }
    channel.close();
    return false;
  }

  /** The sender's host and port as the request states them, without the replica's index. */
  private static Optional<String> claimed(Object request) {
    String sender = "";
    if (request instanceof AppendEntriesRequest append) {
      sender = append.getServerId();
    } else if (request instanceof RequestVoteRequest vote) {
      sender = vote.getServerId();
    } else if (request instanceof ReadIndexRequest read) {
      sender = read.getServerId();
    } else if (request instanceof InstallSnapshotRequest install) {
      sender = install.getServerId();
    } else if (request instanceof TimeoutNowRequest now) {
      sender = now.getServerId();
    } else {
      return Optional.empty();
    }
    PeerId peer = new PeerId();
    return Optional.of(peer.parse(sender) ? peer.getEndpoint().toString() : sender);
  }
}
