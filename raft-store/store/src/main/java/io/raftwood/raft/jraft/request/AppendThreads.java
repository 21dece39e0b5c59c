package io.raftwood.raft.jraft.request;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequestHeader;
import io.raftwood.concurrent.Daemons;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Two threads for each replica that runs here: on one it takes entries, in order, on the other
 * heartbeats, which do not wait for large entries. So one replica's slow disk does not hold up
 * another's. Thread-safe.
 */
public final class AppendThreads {
  private final Map<String, Pair> byReplica = new ConcurrentHashMap<>();

  private record Pair(ExecutorService entries, ExecutorService heartbeats) {}

  /** Begins the threads of the replica {@code key}, see {@link ElectionGuard#key}. */
  public void start(String key) {
    byReplica.computeIfAbsent(
        key, name -> new Pair(thread("append-" + name), thread("heartbeat-" + name)));
  }

  private static ExecutorService thread(String name) {
    return Executors.newSingleThreadExecutor(Daemons.named(name));
  }

  /** Ends the replica's threads once they have done what they were given. Does not block. */
  public void stop(String key) {
    Pair threads = byReplica.remove(key);
    if (threads != null) {
      threads.entries.shutdown();
      threads.heartbeats.shutdown();
    }
  }

  /** Where a request with {@code header} is to be handled; {@code other} if not by a replica. */
  public Executor select(Object header, Executor other) {
    Pair threads = of(header);
    return threads == null ? other : threads.entries;
  }

  /** Like {@link #select}, for a heartbeat. */
  Executor selectForHeartbeat(Object header, Executor other) {
    Pair threads = of(header);
    return threads == null ? other : threads.heartbeats;
  }

  private Pair of(Object header) {
    AppendEntriesRequestHeader append = (AppendEntriesRequestHeader) header;
    return byReplica.get(ElectionGuard.key(append.getGroupId(), append.getPeerId()));
  }
}
