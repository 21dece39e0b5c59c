package io.raftwood.raft.jraft;

import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** A voter that takes its time: the test answers for it. */
final class SlowVoter implements AutoCloseable {
  private final ScriptedServer server;
  private final BlockingQueue<Asked> asked = new LinkedBlockingQueue<>();

  SlowVoter(int port) {
    server =
        new ScriptedServer(
            port,
            new ScriptedProcessor<>(
                RequestVoteRequest.class,
                (context, request) -> asked.add(new Asked(request, context))));
  }

  /** Waits for the next request. */
  Asked next() throws InterruptedException {
    return asked.take();
  }

  /** A request for a vote or a pre-vote. */
  record Asked(RequestVoteRequest request, RpcContext context) {
    void grant() {
      context.sendResponse(
          RequestVoteResponse.newBuilder().setTerm(request.getTerm() - 1).setGranted(true).build());
    }
  }

  @Override
  public void close() {
    server.close();
  }
}
