package io.raftwood.raft.jraft;

import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotResponse;
import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.InProcessCluster;
import java.util.function.BooleanSupplier;

/**
 * A follower with next to nothing in its log that is slow to say so: it refuses its leader's
 * entries only after it was sent a snapshot, which it cannot copy.
 */
final class RefusingFollower implements AutoCloseable {
  /** Answered after so many more heartbeats, so that the leader has seen the refusal before. */
  private static final int HEARTBEATS_BETWEEN = 3;

  /** All that it has: the leader has cut its log behind it. */
  private static final int LAST_INDEX = 1;

  private final ScriptedServer server;
  private RpcContext append;
  private RpcContext install;
  private boolean refusesHeartbeats;
  private int heartbeatsLeft;
  private int snapshots;

  RefusingFollower(int port) {
    server =
        new ScriptedServer(
            port,
            new ScriptedProcessor<>(AppendEntriesRequest.class, this::appended),
            new ScriptedProcessor<>(InstallSnapshotRequest.class, this::installed));
  }

  void awaitAppend() {
    await(() -> append != null, "no entry came");
  }

  /** From now until the first snapshot is sent. */
  synchronized void refuseHeartbeats() {
    refusesHeartbeats = true;
  }

  void awaitSnapshots(int count) {
    await(() -> snapshots >= count, "no snapshot number " + count + " came");
  }

  private void await(BooleanSupplier condition, String otherwise) {
    Await.until(
        InProcessCluster.PATIENCE,
        () -> otherwise,
        () -> {
          synchronized (this) {
            return condition.getAsBoolean();
          }
        });
  }

  private synchronized void appended(RpcContext context, AppendEntriesRequest request) {
    boolean heartbeat = !request.hasData();
    if (!heartbeat && snapshots == 0) {
      append = append == null ? context : append;
      return;
    }
    context.sendResponse(reply(request.getTerm(), heartbeat && !refusesHeartbeats));
    if (heartbeat && install != null && --heartbeatsLeft == 0) {
      install.sendResponse(
          InstallSnapshotResponse.newBuilder()
              .setTerm(request.getTerm())
              .setSuccess(false)
              .build());
      install = null;
    }
  }

  private static AppendEntriesResponse reply(long term, boolean success) {
    return AppendEntriesResponse.newBuilder()
        .setTerm(term)
        .setSuccess(success)
        .setLastLogIndex(LAST_INDEX)
        .build();
  }

  private synchronized void installed(RpcContext context, InstallSnapshotRequest request) {
    snapshots++;
    refusesHeartbeats = false;
    install = context;
    heartbeatsLeft = HEARTBEATS_BETWEEN;
    if (snapshots == 1) {
      append.sendResponse(reply(request.getTerm(), false));
    }
  }

  @Override
  public void close() {
    server.close();
  }
}
