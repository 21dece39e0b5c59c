package io.raftwood.bench.torture.cluster;

import io.raftwood.bench.torture.machine.CallFaults;
import java.io.IOException;
import java.util.List;

/**
 * Faults of the nodes' calls of the C library, one at a time, so that none heals another. This
 * object's lock is taken before that of the processes.
 */
public final class NodeCalls {
  private final List<TortureNode> nodes;

  /** An operation on the cluster. */
  @FunctionalInterface
  public interface Action {
    void run() throws IOException;
  }

  NodeCalls(List<TortureNode> nodes) {
    this.nodes = nodes;
  }

  /** Gives one kind of call of {@code victims} an effect until {@code meanwhile} has ended. */
  public synchronized void hinder(
      List<Integer> victims, CallFaults.Call call, CallFaults.Effect effect, Action meanwhile)
      throws IOException {
    try {
      set(victims, call, effect);
      meanwhile.run();
    } finally {
      set(victims, call, CallFaults.Effect.NONE);
    }
  }

  void set(List<Integer> victims, CallFaults.Call call, CallFaults.Effect effect)
      throws IOException {
    for (int node : victims) {
      CallFaults.set(nodes.get(node).calls(), call, effect);
    }
  }
}
