package io.raftwood.server.replica;

import io.raftwood.membership.join.JoinOutcome;
import io.raftwood.raft.FaultHandler;

/** The abnormal exits of a running node: a fault, or refusal or removal by the cluster. */
public interface NodeExits extends FaultHandler {
  /**
   * The cluster refuses this node after it had begun to serve: it must end. Like {@link
   * FaultHandler#fault} in every other respect.
   */
  void refused(JoinOutcome.Refused why);

  /** The cluster removed this node: it must stop gracefully, with the exit code of a refusal. */
  void removed(JoinOutcome.Refused why);
}
