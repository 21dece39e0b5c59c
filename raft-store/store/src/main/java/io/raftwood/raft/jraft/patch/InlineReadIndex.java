package io.raftwood.raft.jraft.patch;

import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.ReadOnlyServiceImpl;
import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.ReadIndexState;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosure;
import com.alipay.sofa.jraft.rpc.impl.AbstractClientService;
import com.alipay.sofa.jraft.util.Bytes;
import com.alipay.sofa.jraft.util.Utils;
import java.lang.reflect.Constructor;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Requests read indexes on the thread that wants one, and handles the replies on the network
 * thread: JRaft 1.4.1 wakes a thread for each of these steps, which costs a fifth of a linearizable
 * read.
 *
 * <p>Nothing here waits. Where it would have to, it does nothing, and JRaft's threads take over.
 * The caller holds the replica's lock.
 */
final class InlineReadIndex {
  private static final PrivateField<Object> READS =
      new PrivateField<>(NodeImpl.class, "readOnlyService");
  private static final Constructor<?> REPLY = replyConstructor();
  private static final Executor NETWORK_THREAD = Runnable::run;

  private InlineReadIndex() {}

  private static Constructor<?> replyConstructor() {
    try {
      Constructor<?> constructor =
          Class.forName(ReadOnlyServiceImpl.class.getName() + "$ReadIndexResponseClosure")
              .getDeclaredConstructor(
                  ReadOnlyServiceImpl.class, List.class, ReadIndexRequest.class);
      constructor.setAccessible(true);
      return constructor;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("ReadIndexResponseClosure has no such constructor", e);
    }
  }

  /** A read-index request from {@code node} to itself. */
  static ReadIndexRequest.Builder request(NodeImpl node) {
    return ReadIndexRequest.newBuilder()
        .setGroupId(node.getGroupId())
        .setServerId(node.getServerId().toString());
  }

  /** JRaft's own reply handler: it calls {@code done} once the index is applied. */
  @SuppressWarnings("unchecked") // the class is known
  static RpcResponseClosure<ReadIndexResponse> onceApplied(
      NodeImpl node, ReadIndexRequest request, byte[] context, ReadIndexClosure done) {
    ReadIndexState read = new ReadIndexState(new Bytes(context), done, Utils.monotonicMs());
    try {
      return (RpcResponseClosure<ReadIndexResponse>)
          REPLY.newInstance(READS.of(node), List.of(read), request);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Whether {@code node} follows a leader, and has asked it. */
  static boolean askLeader(NodeImpl node, byte[] context, ReadIndexClosure done) {
    PeerId leader = node.getLeaderId();
    if (node.getNodeState() != State.STATE_FOLLOWER || leader == null || !reaches(node, leader)) {
      return false;
    }
    ReadIndexRequest request = request(node).setPeerId(leader.toString()).build();
    RpcResponseClosure<ReadIndexResponse> reply = onceApplied(node, request, context, done);
    var unused =
        client(node).invokeWithDone(leader.getEndpoint(), request, reply, -1, NETWORK_THREAD);
    return true;
  }

  /** Whether there is a connection to {@code peer}; if not, one is made in the background. */
  static boolean reaches(NodeImpl node, PeerId peer) {
    return client(node).checkConnection(peer.getEndpoint(), true);
  }

  /**
   * Sends a heartbeat that says nothing but the term. One that names an entry would need the
   * voter's replicator, which is locked while it reads the log.
   */
  static void askVoter(
      NodeImpl leader, long term, PeerId voter, RpcResponseClosure<AppendEntriesResponse> done) {
    AppendEntriesRequest heartbeat =
        AppendEntriesRequest.newBuilder()
            .setGroupId(leader.getGroupId())
            .setServerId(leader.getServerId().toString())
            .setPeerId(voter.toString())
            .setTerm(term)
            .setPrevLogIndex(0)
            .setPrevLogTerm(0)
            .setCommittedIndex(0)
            .build();
    int millis = leader.getOptions().getElectionTimeoutMs() / 2;
    var unused =
        client(leader).invokeWithDone(voter.getEndpoint(), heartbeat, done, millis, NETWORK_THREAD);
  }

  private static AbstractClientService client(NodeImpl node) {
    return (AbstractClientService) node.getRpcService();
  }
}
