package io.raftwood.kv.redis;

import io.raftwood.kv.KvLimits;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** How many expired keys and hash fields the replicas of a node have removed. Thread-safe. */
public record ExpiryCounts(List<LongAdder> keysByDatabase, LongAdder fields) {
  public ExpiryCounts() {
    this(Stream.generate(LongAdder::new).limit(KvLimits.DATABASES).toList(), new LongAdder());
  }

  public LongAdder keys(int database) {
    return keysByDatabase.get(database);
  }

  public long allKeys() {
    return keysByDatabase.stream().mapToLong(LongAdder::sum).sum();
  }
}
