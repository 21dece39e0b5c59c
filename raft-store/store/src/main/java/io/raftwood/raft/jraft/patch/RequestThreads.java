package io.raftwood.raft.jraft.patch;

import com.alipay.remoting.CommandFactory;
import com.alipay.remoting.RemotingContext;
import com.alipay.remoting.exception.DeserializationException;
import com.alipay.remoting.rpc.protocol.RpcDeserializeLevel;
import com.alipay.remoting.rpc.protocol.RpcRequestCommand;
import com.alipay.remoting.rpc.protocol.RpcRequestProcessor;
import com.alipay.remoting.rpc.protocol.UserProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.raftwood.raft.TestFault;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;

/**
 * Chooses the thread for each request of another node. Heartbeats get another one than entries:
 * JRaft 1.4.1 has a follower take both on one, so that they wait behind a large value until its
 * leader is deposed.
 *
 * <p>A heartbeat may overtake entries: it names the last one that the follower has confirmed, so
 * that nothing is committed by it that the follower does not have, and its term is looked at like
 * that of any message.
 *
 * <p>{@link InlineRequests} need no other thread at all.
 */
public final class RequestThreads extends RpcRequestProcessor {
  /** Instead of the request's type when the processor of appends is asked for a thread. */
  public static final String HEARTBEAT = "heartbeat";

  /** No heartbeat is longer: three names and a few numbers. */
  private static final int LENGTH_MAX = 1024;

  RequestThreads(CommandFactory factory) {
    super(factory);
  }

  @Override
  public void process(RemotingContext context, RpcRequestCommand request, ExecutorService pool)
      throws Exception {
    Executor thread = isHeartbeat(request) ? thread(context, request) : null;
    if (thread != null) {
      thread.execute(() -> take(context, request));
    } else if (InlineRequests.include(context, request)) {
      take(context, request);
    } else {
      super.process(context, request, pool);
    }
  }

  /** Every request passes here, and only now is its sender known. */
  @Override
  public void doProcess(RemotingContext context, RpcRequestCommand request) throws Exception {
    if (Senders.allow(context.getChannelContext().channel(), request)) {
      super.doProcess(context, request);
    }
  }

  private static boolean isHeartbeat(RpcRequestCommand request) throws DeserializationException {
    byte[] content = request.getContent();
    if (content == null || content.length > LENGTH_MAX || TestFault.HEARTBEATS_QUEUED.active()) {
      return false;
    }
    request.deserialize(RpcDeserializeLevel.DESERIALIZE_CLAZZ);
    if (!AppendEntriesRequest.class.getName().equals(request.getRequestClass())) {
      return false;
    }
    request.deserialize(RpcDeserializeLevel.DESERIALIZE_ALL);
    // A request without entries but with data, even empty, is a probe of the follower's log.
    return request.getRequestObject() instanceof AppendEntriesRequest append
        && append.getEntriesCount() == 0
        && !append.hasData();
  }

  private static Executor thread(RemotingContext context, RpcRequestCommand request) {
    UserProcessor<?> appends = context.getUserProcessor(request.getRequestClass());
    return appends == null || appends.getExecutorSelector() == null
        ? null
        : appends.getExecutorSelector().select(HEARTBEAT, request.getRequestHeader());
  }

  private void take(RemotingContext context, RpcRequestCommand request) {
    try {
      doProcess(context, request);
    } catch (Exception e) {
      sendResponseIfNecessary(
          context,
          request.getType(),
          getCommandFactory().createExceptionResponse(request.getId(), e, "not taken"));
    }
  }
}
