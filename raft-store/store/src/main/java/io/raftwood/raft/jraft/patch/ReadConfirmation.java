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
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/**
 * JRaft 1.4.1 asks the wrong voters to confirm a read index: while voters change only the new ones,
 * nobody if there is one new voter, and none that lags; and it counts a leader that is no voter.
 * Here a majority of the new and of the old voters confirms it, as it would elect a leader.
 */
final class ReadConfirmation {
  static final PrivateField<ConfigurationEntry> CONFIGURATION =
      new PrivateField<>(NodeImpl.class, "conf");
  private static final PrivateField<Long> TERM = new PrivateField<>(NodeImpl.class, "currTerm");
  static final PrivateField<BallotBox> COMMITTED = new PrivateField<>(NodeImpl.class, "ballotBox");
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

  /** What a leader keeps from one read index to the next. Thread-safe. */
  static final class Memory {
    /** The read index that each replica got last. */
    private final Map<PeerId, Long> lastIndexes = new ConcurrentHashMap<>();

    /** The last term of which an entry was seen to be committed. */
    private volatile long committedTerm = -1;
  }

  /** Handles {@code request} for {@code leader}, whose lock the caller holds. */
  static void begin(
      NodeImpl leader,
      Memory memory,
      ReadIndexRequest request,
      RpcResponseClosure<ReadIndexResponse> done) {
    long term = TERM.of(leader);
    long index = COMMITTED.of(leader).getLastCommittedIndex();
    if (LOG.of(leader).getTerm(index) != term) {
      done.run(new Status(RaftError.EAGAIN, "nothing is committed in term %d yet", term));
      return;
    }
    memory.committedTerm = term;
    ConfigurationEntry configuration = CONFIGURATION.of(leader);
    PeerId self = leader.getServerId();
    PeerId reader = PeerId.parsePeer(request.getServerId());
    if (!mayAsk(reader, self, configuration)) {
      done.run(
          new Status(RaftError.EPERM, "%s is not in %s", request.getServerId(), configuration));
      return;
    }
    if (!self.equals(reader) && !Objects.equals(memory.lastIndexes.put(reader, index), index)) {
      // Else it would hear of the newest commit by the next regular heartbeat, and wait for that.
      REPLICATORS.of(leader).sendHeartbeat(reader, new UncountedHeartbeat());
    }
    ReadConfirmation confirmation = new ReadConfirmation(term, index, done);
    confirmation.ask(
        confirmation.missing(List.of(self, reader), configuration),
        REPLICATORS.of(leader)::sendHeartbeat);
  }

  /**
   * Like {@link #begin}, but never waits: only if neither the log nor a replicator is needed.
   *
   * @return false if nothing was done
   */
  static boolean beginAtOnce(
      NodeImpl leader,
      Memory memory,
      ReadIndexRequest request,
      RpcResponseClosure<ReadIndexResponse> done) {
    long term = TERM.of(leader);
    if (memory.committedTerm != term) {
      return false;
    }
    // Read after that check, or it might be from before the first commit in this term.
    long index = COMMITTED.of(leader).getLastCommittedIndex();
    ConfigurationEntry configuration = CONFIGURATION.of(leader);
    PeerId self = leader.getServerId();
    PeerId reader = PeerId.parsePeer(request.getServerId());
    boolean own = self.equals(reader);
    if (!mayAsk(reader, self, configuration)
        || !(own || Objects.equals(memory.lastIndexes.get(reader), index))) {
      return false;
    }
    ReadConfirmation confirmation = new ReadConfirmation(term, index, done);
    List<PeerId> voters = confirmation.missing(List.of(self, reader), configuration);
    voters.removeIf(voter -> !InlineReadIndex.reaches(leader, voter));
    // The leader's own reads do not complete inline: each would start the next, recursively.
    if (voters.isEmpty() && (own || !confirmation.ballot.isGranted())) {
      return false;
    }
    confirmation.ask(
        voters, (voter, reply) -> InlineReadIndex.askVoter(leader, term, voter, reply));
    return true;
  }

  /** A replica outside the configuration gets no entries, and would wait for the index for ever. */
  private static boolean mayAsk(PeerId reader, PeerId leader, ConfigurationEntry configuration) {
    return leader.equals(reader)
        || configuration.contains(reader)
        || configuration.containsLearner(reader);
  }

  /**
   * The voters to ask besides those that have {@code confirmed}; none if these suffice. The reading
   * replica confirms by asking: it asks only the leader of its own term, so it had not voted in a
   * later one when its read arrived.
   */
  private List<PeerId> missing(List<PeerId> confirmed, ConfigurationEntry configuration) {
    ballot.init(
        configuration.getConf(), configuration.isStable() ? null : configuration.getOldConf());
    confirmed.forEach(ballot::grant);
    List<PeerId> others = new ArrayList<>();
    if (!ballot.isGranted()) {
      // Nearly always stable: no set is made then.
      others.addAll(
          configuration.isStable()
              ? configuration.getConf().getPeers()
              : configuration.listPeers());
      others.removeAll(confirmed);
    }
    return others;
  }

  private void ask(
      List<PeerId> voters, BiConsumer<PeerId, RpcResponseClosure<AppendEntriesResponse>> send) {
    if (voters.isEmpty()) {
      reply(ballot.isGranted());
      return;
    }
    awaited = voters.size();
    for (PeerId voter : voters) {
      send.accept(voter, new Heartbeat(voter));
    }
  }

  private void replied(PeerId voter, boolean follows) {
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
    reply(confirmed);
  }

  private void reply(boolean confirmed) {
    done.setResponse(ReadIndexResponse.newBuilder().setIndex(index).setSuccess(confirmed).build());
    done.run(Status.OK());
  }

  /** Ignores the reading replica's reply to a heartbeat. */
  private static final class UncountedHeartbeat
      extends RpcResponseClosureAdapter<AppendEntriesResponse> {
    @Override
    public void run(Status status) {
      // If it is a voter, its request has counted already.
    }
  }

  /** Counts one voter's reply to a heartbeat. */
  private final class Heartbeat extends RpcResponseClosureAdapter<AppendEntriesResponse> {
    private final PeerId voter;

    Heartbeat(PeerId voter) {
      this.voter = voter;
    }

    /** A voter that replies in the leader's term follows it, even if its log still differs. */
    @Override
    public void run(Status status) {
      replied(voter, status.isOk() && getResponse().getTerm() == term);
    }
  }
}
