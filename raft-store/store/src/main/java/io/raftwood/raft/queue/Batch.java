package io.raftwood.raft.queue;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.raft.failure.SlotsMovedException;
import java.util.ArrayList;
import java.util.List;

/** The commands of one entry in flight, and their replies. Thread-safe. */
final class Batch {
  private final String group;
  private final List<Proposal> proposals;
  private final long sentNanos;
  private final long expectedNanos;
  private volatile boolean applying;

  Batch(String group, List<Proposal> proposals, long sentNanos) {
    this.group = group;
    this.proposals = proposals;
    this.sentNanos = sentNanos;
    long nanos = 0;
    for (Proposal proposal : proposals) {
      nanos += proposal.cost.nanos();
    }
    expectedNanos = nanos;
  }

  List<Proposal> proposals() {
    return proposals;
  }

  int size() {
    return proposals.size();
  }

  /** A large command is alone. */
  long firstBytes() {
    return proposals.get(0).bytes();
  }

  long sentNanos() {
    return sentNanos;
  }

  /** How long its apply will probably take. */
  long expectedNanos() {
    return expectedNanos;
  }

  /** Hands the commands over to their entry; once only. */
  List<Command> takeCommands() {
    List<Command> commands = new ArrayList<>(size());
    for (Proposal proposal : proposals) {
      commands.add(proposal.command);
      proposal.command = null;
    }
    return commands;
  }

  void beginsToApply() {
    applying = true;
  }

  boolean isApplying() {
    return applying;
  }

  /** Gives each command its result from the entry at {@code index}. */
  void reply(List<Bytes> results, long index) {
    for (int i = 0; i < size(); i++) {
      if (results.get(i).equals(Committed.MOVED)) {
        proposals.get(i).future.completeExceptionally(new SlotsMovedException(group));
      } else {
        proposals.get(i).future.complete(new Committed(results.get(i), index));
      }
    }
  }

  void fail(ReplicationException failure) {
    for (Proposal proposal : proposals) {
      proposal.future.completeExceptionally(failure);
    }
  }

  /** Fails the commands whose deadline has passed; the entry stays in flight. */
  void expire() {
    for (Proposal proposal : proposals) {
      long graceNanos = applying ? proposal.grace.toNanos() : 0;
      if (proposal.deadline.remainingNanos() <= -graceNanos && !proposal.future.isDone()) {
        proposal.future.completeExceptionally(
            new OutcomeUnknownException(group + ": proposed, not applied before the deadline"));
      }
    }
  }
}
