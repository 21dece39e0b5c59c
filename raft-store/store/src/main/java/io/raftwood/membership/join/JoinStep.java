package io.raftwood.membership.join;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.formation.Formation;
import java.util.Optional;

/** The next step of a node's handshake, as decided by {@link JoinRules}. */
sealed interface JoinStep {
  <R> R dispatch(Handler<R> handler);

  /** Keep polling; {@code reason} says what is missing. */
  record Wait(String reason) implements JoinStep {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.waitFor(this);
    }
  }

  /** Agree to {@code formation}, durably. */
  record Prepare(Formation formation) implements JoinStep {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.prepare(this);
    }
  }

  /** Give up an undecided formation, and with it the incarnation that agreed to it. */
  record Abandon(String reason) implements JoinStep {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.abandon(this);
    }
  }

  /** Ask the meta group to register this incarnation as the node's replacement. */
  record Register(Formation formation) implements JoinStep {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.register(this);
    }
  }

  /** Be a member. */
  record Enter(Formation formation, int index, Optional<ClusterMap> map) implements JoinStep {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.enter(this);
    }
  }

  /** Stop. */
  record Refuse(JoinOutcome.Refused outcome) implements JoinStep {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.refuse(this);
    }
  }

  /** One method for each step. */
  interface Handler<R> {
    R waitFor(Wait step);

    R prepare(Prepare step);

    R abandon(Abandon step);

    R register(Register step);

    R enter(Enter step);

    R refuse(Refuse step);
  }
}
