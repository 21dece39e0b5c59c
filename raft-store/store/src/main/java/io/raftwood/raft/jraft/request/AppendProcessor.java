package io.raftwood.raft.jraft.request;

import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.impl.core.AppendEntriesRequestProcessor;
import com.google.protobuf.Message;
import io.raftwood.raft.jraft.patch.RequestThreads;
import java.util.concurrent.Executor;

/**
 * The processor of appends and heartbeats: tells the {@link ElectionGuard} that a leader lives,
 * then has the replica handle them, each replica's entries on a thread of its own, in the order of
 * arrival, and its leader's heartbeats on another.
 *
 * <p>Every reply is sent as soon as it is ready. JRaft's own processor holds replies back until
 * those of earlier requests are sent, and counts them for each pair of peers, not of connections: a
 * reply that was still awaited when a connection ended is taken for one of the next connection,
 * after which that leader hears nothing of its appends for minutes, while heartbeats keep it in
 * office (decision 0009). The order is not needed: JRaft's replicator puts replies in order itself
 * ({@code Replicator#onRpcReturned}).
 */
public final class AppendProcessor extends AppendEntriesRequestProcessor {
  private final ElectionGuard guard;
  private final AppendThreads threads;

  /** {@code executor} serves requests to replicas that do not run here. */
  public AppendProcessor(Executor executor, ElectionGuard guard, AppendThreads threads) {
    super(executor);
    this.guard = guard;
    this.threads = threads;
  }

  @Override
  public Message processRequest0(
      RaftServerService replica, AppendEntriesRequest request, RpcRequestClosure done) {
    guard.leaderSeen(request.getGroupId(), request.getPeerId(), request.getTerm());
    return replica.handleAppendEntriesRequest(request, done);
  }

  @Override
  public ExecutorSelector executorSelector() {
    return (type, header) ->
        RequestThreads.HEARTBEAT.equals(type)
            ? threads.selectForHeartbeat(header, executor())
            : threads.select(header, executor());
  }
}
