package io.raftwood.bench.load;

/** The distribution of requests over keys. */
public enum KeyDistribution {
  /** All alike. */
  uniform,
  /**
   * A few often, most seldom: the key at rank {@code r} in proportion to {@code 1 / r^0.99}, as in
   * YCSB. Neighbours in rank are far from each other in order.
   */
  zipf
}
