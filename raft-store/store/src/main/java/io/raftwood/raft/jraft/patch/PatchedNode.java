package io.raftwood.raft.jraft.patch;

import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosure;
import com.alipay.sofa.jraft.util.ThreadPoolsFactory;
import com.google.protobuf.Message;
import io.raftwood.raft.TestFault;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * JRaft 1.4.1 has no way to give a node other rules for reads and elections: this one covers its
 * defects by {@link ReadConfirmation}, {@link CommittedAtStart}, {@link ElectionTimer}, {@link
 * FirstElection}, {@link LeaderConnection}, {@link PromotedLearner}, {@link InlineReadIndex},
 * {@link ApplyBacklog} and {@link SplitVotes}.
 *
 * <p>It overrides public methods, and what it must know besides it reads by {@link PrivateField}: a
 * version that has renamed a field is noticed by {@link PatchedLibraries}. A copy of JRaft's class,
 * or one in its package, would have to follow each version.
 */
public class PatchedNode extends NodeImpl {
  @SuppressWarnings("this-escape") // It only keeps the node, and calls it after the start.
  private final LeaderConnection connection = new LeaderConnection(this);

  private final SplitVotes splitVotes;
  private final ReadConfirmation.Memory reads = new ReadConfirmation.Memory();
  private final Supplier<CompletableFuture<Void>> settled;
  private ElectionTimer pace;

  /**
   * A replica of {@code groupId}, not started yet.
   *
   * @param settled as a leader it gives no read index, to itself or others, until this is complete
   */
  protected PatchedNode(String groupId, PeerId self, Supplier<CompletableFuture<Void>> settled) {
    super(groupId, self);
    this.settled = settled;
    splitVotes = new SplitVotes(String.valueOf(self), System::nanoTime);
  }

  @Override
  public boolean init(NodeOptions options) {
    int randomMillis = ElectionTimer.randomMillis(options.getElectionTimeoutMs());
    options.getRaftOptions().setMaxElectionDelayMs(randomMillis);
    if (!super.init(options)) {
      return false;
    }
    writeLock.lock();
    try {
      CommittedAtStart.correct(this);
      FirstElection.leaveToFirstVoter(this, options);
    } finally {
      writeLock.unlock();
    }
    pace = new ElectionTimer(this, options);
    return true;
  }

  /**
   * Sees to it that a leader is elected in time. Called now and then, by one thread; never waits.
   *
   * @param leader as far as it is known
   * @param votes whether this replica is a voter
   */
  protected final void watchElections(Optional<PeerId> leader, boolean votes) {
    pace.look(leader.isPresent());
    if (votes) {
      PromotedLearner.wake(this);
      leader
          .filter(other -> !other.equals(getServerId()))
          .ifPresent(other -> connection.keep(other.getEndpoint()));
    }
  }

  @Override
  public Message handleAppendEntriesRequest(AppendEntriesRequest request, RpcRequestClosure done) {
    return super.handleAppendEntriesRequest(
        ApplyBacklog.limited(this, PatchedLog.unknown(this, request)), done);
  }

  @Override
  public Message handlePreVoteRequest(RequestVoteRequest request) {
    Message reply = super.handlePreVoteRequest(request);
    if (reply instanceof RequestVoteResponse vote && vote.getGranted()) {
      splitVotes.granted(
          request.getServerId(), request.getTerm(), getOptions().getElectionTimeoutMs());
    }
    return reply;
  }

  @Override
  public void handlePreVoteResponse(PeerId voter, long term, RequestVoteResponse response) {
    boolean yields = splitVotes.yields(term + 1);
    super.handlePreVoteResponse(
        voter, term, yields ? response.toBuilder().setGranted(false).build() : response);
  }

  /** Never waits. {@code done} may be told on a network thread. */
  @Override
  public void readIndex(byte[] context, ReadIndexClosure done) {
    boolean begun =
        ifFree(() -> {
          if (!confirmsReads()) {
            return InlineReadIndex.askLeader(this, context, done);
          }
          ReadIndexRequest own = InlineReadIndex.request(this).build();
          return settled.get().isDone()
              && ReadConfirmation.beginAtOnce(
                  this, reads, own, InlineReadIndex.onceApplied(this, own, context, done));
        });
    if (!begun) {
      super.readIndex(context, done);
    }
  }

  /**
   * Like {@link #handleReadIndexRequest}, but never waits.
   *
   * @return false if it would have to: nothing was done
   */
  public final boolean handleAtOnce(
      ReadIndexRequest request, RpcResponseClosure<ReadIndexResponse> done) {
    return ifFree(() ->
        confirmsReads()
            && settled.get().isDone()
            && ReadConfirmation.beginAtOnce(this, reads, request, done));
  }

  /** Called when a follower is sent a read index; must not wait. */
  public void gaveReadIndex() {}

  /** Never waits: JRaft's takes the lock that is held while the term is synced. */
  @Override
  public final long getLastCommittedIndex() {
    return ApplyBacklog.CALLER.of(this).getLastCommittedIndex();
  }

  /** Never waits, like {@link #getLastCommittedIndex}. It counts configurations too. */
  @Override
  public final long getLastAppliedLogIndex() {
    return ApplyBacklog.CALLER.of(this).getLastAppliedIndex();
  }

  /** The commit index, which the apply thread may not have been told yet. Never waits. */
  protected final long commitIndex() {
    return ReadConfirmation.COMMITTED.of(this).getLastCommittedIndex();
  }

  /** The newest configuration in the log; to be read under JRaft's lock. */
  protected final ConfigurationEntry configurationEntry() {
    return ReadConfirmation.CONFIGURATION.of(this);
  }

  /** Runs {@code attempt} under JRaft's read lock; false if the lock is not free. */
  protected final boolean ifFree(BooleanSupplier attempt) {
    if (!readLock.tryLock()) {
      return false;
    }
    try {
      return attempt.getAsBoolean();
    } finally {
      readLock.unlock();
    }
  }

  private boolean confirmsReads() {
    return isLeader(false) && !TestFault.READS_BY_NEW_VOTERS.active();
  }

  @Override
  public void handleReadIndexRequest(
      ReadIndexRequest request, RpcResponseClosure<ReadIndexResponse> done) {
    readLock.lock();
    try {
      CompletableFuture<Void> awaited = settled.get();
      if (isLeader(false) && !awaited.isDone()) {
        awaited.thenRun(() ->
            ThreadPoolsFactory.runInThread(
                getGroupId(), () -> handleReadIndexRequest(request, done)));
      } else if (confirmsReads()) {
        ReadConfirmation.begin(this, reads, request, done);
      } else {
        super.handleReadIndexRequest(request, done);
      }
    } finally {
      readLock.unlock();
    }
  }
}
