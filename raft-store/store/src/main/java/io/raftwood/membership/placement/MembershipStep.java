package io.raftwood.membership.placement;

import io.raftwood.raft.PeerId;
import java.util.List;

/** One change of a group's configuration or leadership, for the replica that leads it. */
public sealed interface MembershipStep {
  <R> R dispatch(Handler<R> handler);

  /** Let {@code peer} follow without a vote. */
  record AddLearner(PeerId peer) implements MembershipStep {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.addLearner(this);
    }
  }

  /** Let the learner {@code peer} go. */
  record RemoveLearner(PeerId peer) implements MembershipStep {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.removeLearner(this);
    }
  }

  /** Make {@code voters} the voters in one joint change; learners among them are promoted. */
  record ChangeVoters(List<PeerId> voters) implements MembershipStep {
    public ChangeVoters {
      voters = List.copyOf(voters);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.changeVoters(this);
    }
  }

  /** Hand leadership to the voter {@code peer}. */
  record TransferLeadership(PeerId peer) implements MembershipStep {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.transferLeadership(this);
    }
  }

  /** One method for each step. */
  interface Handler<R> {
    R addLearner(AddLearner step);

    R removeLearner(RemoveLearner step);

    R changeVoters(ChangeVoters step);

    R transferLeadership(TransferLeadership step);
  }
}
