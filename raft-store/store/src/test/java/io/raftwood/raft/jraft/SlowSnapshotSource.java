package io.raftwood.raft.jraft;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.fixtures.InProcessCluster;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A node that has a snapshot to copy, and does not answer until it says that it has none. */
final class SlowSnapshotSource implements AutoCloseable {
  private final int port = FreePorts.take(1).get(0);
  private final CompletableFuture<Void> asked = new CompletableFuture<>();
  private final CompletableFuture<Void> failed = new CompletableFuture<>();
  private final ScriptedServer server =
      new ScriptedServer(port, new ScriptedProcessor<>(GetFileRequest.class, this::asked));

  int port() {
    return port;
  }

  void awaitAsked() throws Exception {
    asked.get(InProcessCluster.PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Answers what was asked, and what will be: there is no such snapshot. */
  void fail() {
    failed.complete(null);
  }

  @Override
  public void close() {
    server.close();
  }

  private void asked(RpcContext context, GetFileRequest request) {
    asked.complete(null);
    failed.thenRun(() ->
        context.sendResponse(
            RpcFactoryHelper.responseFactory()
                .newResponse(
                    GetFileResponse.getDefaultInstance(), RaftError.ENOENT, "no snapshot")));
  }
}
