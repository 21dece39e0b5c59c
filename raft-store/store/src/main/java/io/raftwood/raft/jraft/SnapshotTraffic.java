package io.raftwood.raft.jraft;

import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.rpc.impl.core.InstallSnapshotRequestProcessor;
import io.raftwood.concurrent.Daemons;
import io.raftwood.raft.jraft.patch.SnapshotPieces;
import io.raftwood.raft.jraft.snapshot.RateLimiter;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** What a node's replicas share to send and receive snapshots. Votes never wait for its threads. */
final class SnapshotTraffic implements AutoCloseable {
  /** JRaft keeps a thread for as long as a snapshot is copied. */
  private final ExecutorService installs =
      Executors.newCachedThreadPool(Daemons.named("raft-install"));

  private final ExecutorService reads =
      Executors.newFixedThreadPool(2, Daemons.named("raft-upload"));
  private final SnapshotPieces pieces = new SnapshotPieces(reads);
  private final RateLimiter limiter = new RateLimiter(System::nanoTime);

  void register(RpcServer server) {
    server.registerProcessor(pieces);
    server.registerProcessor(new InstallSnapshotRequestProcessor(installs));
  }

  RateLimiter limiter() {
    return limiter;
  }

  long sentBytes() {
    return pieces.sentBytes();
  }

  @Override
  public void close() {
    installs.shutdown();
    reads.shutdown();
  }
}
