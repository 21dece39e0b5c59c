package io.raftwood.raft.jraft;

import io.raftwood.concurrent.Daemons;
import io.raftwood.raft.jraft.snapshot.SnapshotTaker.Threads;
import io.raftwood.storage.TabletStore;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A node's thread pools for blocking file I/O. Idle threads end. Thread-safe. */
final class FileThreads {
  private static final long IDLE_SECONDS = 10;

  private final Executor checks = pool(2, "raft-checks");
  private final Map<TabletStore, Threads> stores = new WeakHashMap<>();

  /** For what is neither a snapshot nor a compaction. */
  Executor checks() {
    return checks;
  }

  /**
   * For the snapshots of the tablets in {@code store}. Each store has its own: the log of one in
   * memory cannot wait for the disk of another. Reclaims take turns, and so need disk space for one
   * step.
   */
  synchronized Threads of(TabletStore store) {
    return stores.computeIfAbsent(
        store,
        added ->
            new Threads(pool(2, "raft-files"), pool(1, "raft-reclaim"), pool(1, "raft-reclaim")));
  }

  /** A pool whose threads end when they are idle, so that nobody has to shut it down. */
  static Executor pool(int size, String name) {
    ThreadPoolExecutor pool = Daemons.pool(name, size, new LinkedBlockingQueue<>());
    pool.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
    return pool;
  }
}
