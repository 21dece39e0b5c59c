package io.raftwood.watch;

import io.raftwood.change.ChangePosition;
import java.util.concurrent.CompletableFuture;

/** Somebody who watches. He keeps his places himself; here is only what lets him be woken. */
public interface Watcher extends AutoCloseable {
  /**
   * The changes of {@code group} from {@code from} on that the filter takes.
   *
   * <p>Complete on return if this node has them, else they come from another node. Fails with a
   * {@link io.raftwood.raft.failure.ReplicationException} only, when no node that might have them
   * answers: try again with the same place. So does {@link
   * io.raftwood.raft.failure.OverloadedException}, when too many pages are on their way from other
   * nodes.
   *
   * @param bytesMax the page ends behind the change that reaches this; one is always there
   */
  CompletableFuture<ChangeRead> read(String group, ChangePosition from, int bytesMax);

  /** Ends it: no wake begins after this. */
  @Override
  void close();
}
