package io.raftwood.raft.jraft;

import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.Message;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Asks what replicas ask each other, with the client that they have. */
final class PeerQuestions {
  private PeerQuestions() {}

  /** Makes the connections to {@code peer}, as JRaft does it. */
  static void connect(ReplicationClient client, Endpoint peer, Duration patience) throws Exception {
    client.invokeSync(
        peer, PingRequest.newBuilder().setSendTimestamp(1).build(), null, patience.toMillis());
  }

  static CompletableFuture<Object> ask(
      ReplicationClient client, Endpoint peer, Message request, Duration patience) {
    Answer reply = new Answer(new CompletableFuture<>());
    try {
      client.invokeAsync(peer, request, null, reply, patience.toMillis());
    } catch (Exception e) {
      reply.future.completeExceptionally(e);
    }
    return reply.future;
  }

  private record Answer(CompletableFuture<Object> future) implements InvokeCallback {
    @Override
    public void complete(Object result, Throwable failure) {
      if (failure == null) {
        future.complete(result);
      } else {
        future.completeExceptionally(failure);
      }
    }

    @Override
    public Executor executor() {
      return Runnable::run;
    }
  }
}
