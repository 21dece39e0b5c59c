package io.raftwood.cli.client;

/** Read consistency: the values of the parameter {@code consistency}. */
public enum Consistency {
  /** Sees every acknowledged write, whatever clocks do. */
  linearizable,
  /** Sees every acknowledged write while clocks run at about the same rate. */
  lease,
  /** Reads the contacted node's replica, which may be stale. */
  local
}
