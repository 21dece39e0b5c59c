package io.raftwood.raft.jraft;

import com.alipay.remoting.ConnectionEventType;
import com.alipay.remoting.rpc.RpcServer;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import com.alipay.sofa.jraft.rpc.impl.PingRequestProcessor;
import io.raftwood.fixtures.FreePorts;
import java.util.concurrent.CompletableFuture;

/** A node's Raft port on loopback, where a test decides what is answered, and when. */
final class ScriptedServer implements AutoCloseable {
  private final int port;
  private final BoltRpcServer server;
  private final CompletableFuture<Void> closed = new CompletableFuture<>();

  /** Serves {@code requests}, and the pings by which JRaft makes sure of a connection. */
  ScriptedServer(int port, ScriptedProcessor<?>... requests) {
    this.port = port;
    RpcServer bolt = new RpcServer("127.0.0.1", port, true);
    // Bolt closes its connections before its port. One made in between would be served for ever.
    bolt.addConnectionEventProcessor(
        ConnectionEventType.CONNECT, (remote, connection) -> closed.thenRun(connection::close));
    server = new BoltRpcServer(bolt);
    server.registerProcessor(new PingRequestProcessor(Runnable::run));
    for (ScriptedProcessor<?> request : requests) {
      server.registerProcessor(request);
    }
    server.init(null);
  }

  /** Returns once the port is free: Bolt gives it up on another thread. */
  @Override
  public void close() {
    server.shutdown();
    closed.complete(null);
    FreePorts.awaitFree(port);
  }
}
