package io.raftwood.raft.jraft.request;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import com.alipay.sofa.jraft.rpc.impl.core.ReadIndexRequestProcessor;
import com.google.protobuf.Message;
import io.raftwood.raft.jraft.patch.PatchedNode;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** Handles a follower's read-index request on the network thread, unless that would block. */
public final class ReadIndexProcessor extends ReadIndexRequestProcessor {
  private final Executor waiting;

  /** {@code waiting} handles the requests that would block. */
  public ReadIndexProcessor(Executor waiting) {
    super(Runnable::run);
    this.waiting = waiting;
  }

  @Override
  public Message processRequest0(
      RaftServerService replica, ReadIndexRequest request, RpcRequestClosure done) {
    Responder reply = new Responder(done, replica);
    if (replica instanceof PatchedNode node && node.handleAtOnce(request, reply)) {
      return null;
    }
    try {
      waiting.execute(() -> replica.handleReadIndexRequest(request, reply));
    } catch (RejectedExecutionException e) {
      // Usual during an election; JRaft would log it as an error of its own.
      reply.run(new Status(RaftError.EBUSY, "all threads for requests of other nodes are busy"));
    }
    return null;
  }

  /** Sends the read index, or why there is none. */
  private static final class Responder extends RpcResponseClosureAdapter<ReadIndexResponse> {
    private final RpcRequestClosure done;
    private final RaftServerService replica;

    Responder(RpcRequestClosure done, RaftServerService replica) {
      this.replica = replica;
      this.done = done;
    }

    @Override
    public void run(Status status) {
      if (getResponse() == null) {
        done.run(status);
      } else {
        if (replica instanceof PatchedNode node) {
          node.gaveReadIndex();
        }
        OptionalLong millis =
            replica instanceof ReadIndexClock.Source clock
                ? clock.leaderMillis()
                : OptionalLong.empty();
        done.sendResponse(
            millis.isPresent()
                ? ReadIndexClock.add(getResponse(), millis.getAsLong())
                : getResponse());
      }
    }
  }
}
