package io.raftwood.routing;

import io.raftwood.raft.Command;
import io.raftwood.raft.Query;
import io.raftwood.raft.failure.ReplicationException;
import java.util.Optional;

/** What the router has to know of requests, which it carries as bytes. Thread-safe, cheap. */
@FunctionalInterface
public interface RequestRules {
  /** Whether {@code query} is answered at once, so that others may travel with it. */
  boolean isShort(Query query);

  /** Why {@code command} must not be sent to any node now: one of them may be unable to read it. */
  default Optional<ReplicationException> refusal(Command command) {
    return Optional.empty();
  }

  /** Why {@code query} must not be sent to any node now. */
  default Optional<ReplicationException> refusal(Query query) {
    return Optional.empty();
  }
}
