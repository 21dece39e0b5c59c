package io.raftwood.raft;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Membership changes requested over the Raft port by clients of JRaft's {@code CliService}. They
 * become the desired placement and are executed like any other change of it. Thread-safe; nothing
 * blocks; futures never fail.
 */
public interface PeerChanges {
  /** Adds {@code peer} to the voters of {@code group}. */
  CompletableFuture<Outcome> add(String group, PeerId peer);

  /** Removes {@code peer} from the voters of {@code group}. */
  CompletableFuture<Outcome> remove(String group, PeerId peer);

  /** Replaces the voters of {@code group}; the first of {@code voters} is to lead. */
  CompletableFuture<Outcome> change(String group, List<PeerId> voters);

  /** Makes the voter {@code peer} the leader of {@code group}, now and whenever it can be. */
  CompletableFuture<Outcome> lead(String group, PeerId peer);

  /** Like {@link #lead}, with the voter that is fittest to succeed {@code leader}. */
  CompletableFuture<Outcome> handOver(String group, PeerId leader);

  /** The outcome of a change. */
  sealed interface Outcome {
    /**
     * The change is complete.
     *
     * @param before the voters desired before
     * @param after the voters now
     */
    record Done(List<PeerId> before, List<PeerId> after) implements Outcome {
      public Done {
        before = List.copyOf(before);
        after = List.copyOf(after);
      }
    }

    /** Nothing was changed, because of {@code reason}. */
    record Refused(String reason) implements Outcome {}

    /** The change was accepted and continues in the background. */
    record InProgress(String reason) implements Outcome {}
  }
}
