package io.raftwood.client;

/** What a read sees. */
public enum Consistency {
  /** Every acknowledged write, whatever clocks do. */
  LINEARIZABLE,
  /** Every acknowledged write, while clocks run at about the same rate. */
  LEASE,
  /** The replica of the contacted node, which may be stale. Only this works without a leader. */
  LOCAL
}
