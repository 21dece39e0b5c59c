package io.raftwood.watch;

import io.raftwood.change.ChangePosition;
import java.util.concurrent.CompletableFuture;

/** A watcher's registration for wake-ups. The caller keeps its own read positions. */
public interface Watcher extends AutoCloseable {
  /**
   * The changes of {@code group} from {@code from} on that the filter takes.
   *
   * <p>Complete on return if this node has them, else they come from another node. Fails with a
   * {@link io.raftwood.raft.failure.ReplicationException} only, when no node that might have them
   * replies: try again with the same position. So does {@link
   * io.raftwood.raft.failure.OverloadedException}, when too many pages are in flight from other
   * nodes.
   *
   * @param bytesMax the page ends after the change that reaches this; one is always there
   */
  CompletableFuture<ChangeRead> read(String group, ChangePosition from, int bytesMax);

  /** Unregisters the watcher: no wake-up begins after this. */
  @Override
  void close();
}
