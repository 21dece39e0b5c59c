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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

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

  /**
   * Answers {@code request} for {@code leader}, whose lock the caller holds.
   *
   * @param lastIndexes the read index that each replica got last; thread-safe
   */
  static void begin(
      NodeImpl leader,
      Map<PeerId, Long> lastIndexes,
      ReadIndexRequest request,
      RpcResponseClosure<ReadIndexResponse> done) {
    long term = TERM.of(leader);
    long index = COMMITTED.of(leader).getLastCommittedIndex();
    if (LOG.of(leader).getTerm(index) != term) {
      done.run(new Status(RaftError.EAGAIN, "nothing is committed in term %d yet", term));
      return;
    }
    ConfigurationEntry configuration = CONFIGURATION.of(leader);
    PeerId self = leader.getServerId();
    PeerId reader = PeerId.parsePeer(request.getServerId());
    if (!mayAsk(reader, self, configuration)) {
      done.run(
          new Status(RaftError.EPERM, "%s is not in %s", request.getServerId(), configuration));
      return;
    }
    if (!self.equals(reader) && !Objects.equals(lastIndexes.put(reader, index), index)) {
      // Else it would hear of the newest commit by the next regular heartbeat, and wait for that.
      REPLICATORS.of(leader).sendHeartbeat(reader, new UncountedHeartbeat());
    }
    new ReadConfirmation(term, index, done)
        .ask(List.of(self, reader), configuration, REPLICATORS.of(leader));
  }

  /** Who gets no entries would wait for ever for those before the read index. */
  private static boolean mayAsk(PeerId reader, PeerId leader, ConfigurationEntry configuration) {
    return leader.equals(reader)
        || configuration.contains(reader)
        || configuration.containsLearner(reader);
  }

  /**
   * Asks the voters that have not {@code confirmed} yet. The replica that reads has, by asking: it
   * asks only who leads in its term, so it had not voted in a later one when its read was there.
   */
  private void ask(
      List<PeerId> confirmed, ConfigurationEntry configuration, ReplicatorGroup replicators) {
    ballot.init(
        configuration.getConf(), configuration.isStable() ? null : configuration.getOldConf());
    confirmed.forEach(ballot::grant);
    if (ballot.isGranted()) {
      answer(true);
      return;
    }
    // Nearly always stable: no set is made then.
    List<PeerId> others =
        new ArrayList<>(
            configuration.isStable()
                ? configuration.getConf().getPeers()
                : configuration.listPeers());
    others.removeAll(confirmed);
    awaited = others.size();
    for (PeerId voter : others) {
      replicators.sendHeartbeat(voter, new Heartbeat(voter));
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

  /** The answer of the replica that reads. */
  private static final class UncountedHeartbeat
      extends RpcResponseClosureAdapter<AppendEntriesResponse> {
    @Override
    public void run(Status status) {
      // If it is a voter, its question has counted already.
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
