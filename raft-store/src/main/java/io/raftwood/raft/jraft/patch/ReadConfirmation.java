package io.raftwood.raft.jraft.patch;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.core.BallotBox;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.Ballot;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosure;
import com.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import com.alipay.sofa.jraft.storage.LogManager;
import java.util.Collection;

/**
 * JRaft 1.4.1 asks the wrong voters to confirm a read index: while voters change only the new ones,
 * nobody if there is one new voter, and none that lags; and it counts a leader that is no voter.
 * Here a majority of the new and of the old voters confirms it, as it would elect a leader.
 */
final class ReadConfirmation {
  private static final PrivateField<ConfigurationEntry> CONFIGURATION =
      new PrivateField<>(NodeImpl.class, "conf");
  private static final PrivateField<Long> TERM = new PrivateField<>(NodeImpl.class, "currTerm");
  private static final PrivateField<BallotBox> COMMITTED =
      new PrivateField<>(NodeImpl.class, "ballotBox");
  private static final PrivateField<LogManager> LOG =
      new PrivateField<>(NodeImpl.class, "logManager");
  private static final PrivateField<ReplicatorGroup> REPLICATORS =
      new PrivateField<>(NodeImpl.class, "replicatorGroup");

  private final long term;
  private final long index;
  private final RpcResponseClosure<ReadIndexResponse> done;
  private final Ballot ballot = new Ballot();
  private int awaited;
  private boolean decided;

  private ReadConfirmation(long term, long index, RpcResponseClosure<ReadIndexResponse> done) {
    this.term = term;
    this.index = index;
    this.done = done;
  }

  /** Answers {@code request} for {@code leader}, whose lock the caller holds. */
  static void begin(
      NodeImpl leader, ReadIndexRequest request, RpcResponseClosure<ReadIndexResponse> done) {
    long term = TERM.of(leader);
    long index = COMMITTED.of(leader).getLastCommittedIndex();
    if (LOG.of(leader).getTerm(index) != term) {
      done.run(new Status(RaftError.EAGAIN, "nothing is committed in term %d yet", term));
      return;
    }
    ConfigurationEntry configuration = CONFIGURATION.of(leader);
    PeerId reader = PeerId.parsePeer(request.getServerId());
    if (!mayAsk(reader, leader.getServerId(), configuration)) {
      done.run(
          new Status(RaftError.EPERM, "%s is not in %s", request.getServerId(), configuration));
      return;
    }
    if (configuration.containsLearner(reader) && !configuration.contains(reader)) {
      // Voters learn of the newest commit from the heartbeats that confirm the read. A learner
      // would wait for the next regular one, a tenth of an election timeout.
      REPLICATORS.of(leader).sendHeartbeat(reader, new UncountedHeartbeat());
    }
    new ReadConfirmation(term, index, done)
        .ask(leader.getServerId(), configuration, REPLICATORS.of(leader));
  }

  /** Who gets no entries would wait for ever for those before the read index. */
  private static boolean mayAsk(PeerId reader, PeerId leader, ConfigurationEntry configuration) {
    return leader.equals(reader)
        || configuration.contains(reader)
        || configuration.containsLearner(reader);
  }

  private void ask(PeerId leader, ConfigurationEntry configuration, ReplicatorGroup replicators) {
    ballot.init(
        configuration.getConf(), configuration.isStable() ? null : configuration.getOldConf());
    ballot.grant(leader);
    if (ballot.isGranted()) {
      answer(true);
      return;
    }
    // Nearly always stable: no set is made then.
    Collection<PeerId> voters =
        configuration.isStable() ? configuration.getConf().getPeers() : configuration.listPeers();
    awaited = voters.contains(leader) ? voters.size() - 1 : voters.size();
    for (PeerId voter : voters) {
      if (!voter.equals(leader)) {
        replicators.sendHeartbeat(voter, new Heartbeat(voter));
      }
    }
  }

  private void answered(PeerId voter, boolean follows) {
    boolean confirmed;
    synchronized (this) {
      awaited--;
      if (follows) {
        ballot.grant(voter);
      }
      confirmed = ballot.isGranted();
      if (decided || (!confirmed && awaited > 0)) {
        return;
      }
      decided = true;
    }
    answer(confirmed);
  }

  private void answer(boolean confirmed) {
    done.setResponse(ReadIndexResponse.newBuilder().setIndex(index).setSuccess(confirmed).build());
    done.run(Status.OK());
  }

  /** The answer of a learner. */
  private static final class UncountedHeartbeat
      extends RpcResponseClosureAdapter<AppendEntriesResponse> {
    @Override
    public void run(Status status) {
      // A learner confirms nothing.
    }
  }

  /** The answer of one voter. */
  private final class Heartbeat extends RpcResponseClosureAdapter<AppendEntriesResponse> {
    private final PeerId voter;

    Heartbeat(PeerId voter) {
      this.voter = voter;
    }

    /** Who answers in the leader's term follows it, also if its log is another one yet. */
    @Override
    public void run(Status status) {
      answered(voter, status.isOk() && getResponse().getTerm() == term);
    }
  }
}
