package io.raftwood.raft.jraft.request;

import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.impl.core.RequestVoteRequestProcessor;
import com.google.protobuf.Message;
import java.util.concurrent.Executor;

/** JRaft's processor of vote requests behind the {@link ElectionGuard}. */
public final class GuardedVoteProcessor extends RequestVoteRequestProcessor {
  private final ElectionGuard guard;

  public GuardedVoteProcessor(Executor executor, ElectionGuard guard) {
    super(executor);
    this.guard = guard;
  }

  @Override
  public Message processRequest0(
      RaftServerService service, RequestVoteRequest request, RpcRequestClosure done) {
    return guard
        .vote(request, () -> super.processRequest0(service, request, done))
        .orElseGet(() -> refusal(request));
  }

  /** Refuses with the candidate's term minus one, so that it neither wins nor steps down. */
  private static Message refusal(RequestVoteRequest request) {
    long term = Math.max(0, request.getTerm() - 1);
    return RequestVoteResponse.newBuilder().setTerm(term).setGranted(false).build();
  }
}
