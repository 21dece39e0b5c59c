package io.raftwood.routing;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Command;
import io.raftwood.raft.Query;
import io.raftwood.raft.failure.ReplicationException;
import java.util.Optional;

/** The router's rules for requests, whose payloads are opaque to it. Thread-safe, cheap. */
@FunctionalInterface
public interface RequestRules {
  /** Whether {@code query} is fast enough to be batched with others. */
  boolean isShort(Query query);

  /** Why {@code command} must not be sent to any node now: one of them may be unable to read it. */
  default Optional<ReplicationException> refusal(Command command) {
    return Optional.empty();
  }

  /**
   * {@code command} in the form that all nodes can read; empty while this node does not know which
   * that is.
   */
  default Optional<Command> readable(Command command) {
    return Optional.of(command);
  }

  /** Why {@code query} must not be sent to any node now. */
  default Optional<ReplicationException> refusal(Query query) {
    return Optional.empty();
  }

  /**
   * Whether {@code result} says that a bundle's {@code command} did nothing because its log entry
   * had no budget left, and the bundle's owner leaves it to the router to send it again.
   */
  default boolean resends(Command command, Bytes result) {
    return false;
  }

  /** Whether a write waits for {@code group} to reach the cluster's feature level. */
  default boolean awaitsLevel(String group) {
    return false;
  }
}
