package io.raftwood.kv;

import java.util.concurrent.atomic.LongAdder;

/** How many expired keys and hash fields the replicas of a node have removed. Thread-safe. */
public record ExpiryCounts(LongAdder keys, LongAdder fields) {
  public ExpiryCounts() {
    this(new LongAdder(), new LongAdder());
  }
}
