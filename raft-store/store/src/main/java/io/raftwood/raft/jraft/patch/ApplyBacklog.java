package io.raftwood.raft.jraft.patch;

import com.alipay.sofa.jraft.FSMCaller;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;

/**
 * JRaft 1.4.1 queues a task for the apply thread at every commit, and blocks when that queue is
 * full: a follower whose apply waits would stop writing its log and replying to heartbeats. Here it
 * takes no notice of commits meanwhile; a later message repeats the index.
 */
final class ApplyBacklog {
  /** For messages that have been taken already, and for changes of role. */
  private static final int SPARE_TASKS = 256;

  static final PrivateField<FSMCaller> CALLER = new PrivateField<>(NodeImpl.class, "fsmCaller");

  private ApplyBacklog() {}

  /** {@code request}, without its commit index if {@code node} has too many tasks queued. */
  static AppendEntriesRequest limited(NodeImpl node, AppendEntriesRequest request) {
    FSMCaller caller = CALLER.of(node);
    return caller == null || caller.hasAvailableCapacity(SPARE_TASKS)
        ? request
        : request.toBuilder().setCommittedIndex(0).build();
  }
}
