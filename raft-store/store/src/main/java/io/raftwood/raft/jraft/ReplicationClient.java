package io.raftwood.raft.jraft;

import com.alipay.remoting.ConnectionEventType;
import com.alipay.sofa.jraft.JRaftUtils;
import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcClient;
import com.alipay.sofa.jraft.rpc.impl.core.ClientServiceConnectionEventProcessor;
import com.alipay.sofa.jraft.util.Endpoint;
import io.raftwood.raft.TestFault;
import io.raftwood.raft.jraft.patch.AppendLimits;
import io.raftwood.raft.jraft.patch.PeerClient;
import io.raftwood.raft.jraft.patch.SnapshotPieces;
import io.raftwood.raft.jraft.request.ElectionGuard;
import io.raftwood.raft.jraft.request.ReadIndexClock;
import io.raftwood.raft.jraft.snapshot.LogRetention;
import io.raftwood.raft.jraft.snapshot.SnapshotSource;
import io.raftwood.raft.machine.QueryClock;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * A replica's RPC client. It exposes what JRaft's node hides: the replicators, the followers that
 * are being sent a snapshot, and the commit index sent to peers. It requests votes only if the
 * {@link ElectionGuard} lets the replica stand for election.
 *
 * <p>Entries and snapshots, which may be large, have a connection of their own to each peer, so
 * that heartbeats, votes and read indexes do not wait behind them.
 */
final class ReplicationClient extends BoltRpcClient {
  private final Set<Install> installs = ConcurrentHashMap.newKeySet();
  private final Map<Endpoint, Endpoint> bulk = new ConcurrentHashMap<>();
  private final Map<Endpoint, FollowerAppends> outgoing = new ConcurrentHashMap<>();
  private final AtomicLong toldCommitted = new AtomicLong();
  private volatile AtomicLong toldClock = new AtomicLong(QueryClock.UNKNOWN);
  private volatile ReplicatorGroup replicators;
  private volatile Predicate<RequestVoteRequest> mayStand = request -> false;
  private volatile BooleanSupplier silent = () -> false;
  private volatile LogRetention retention;
  private volatile AppendPacer.Leader pace = AppendPacer.Leader.UNPACED;
  private volatile Runnable afterEntries = () -> {};
  private volatile AppendLimits limits = new AppendLimits();
  private volatile Function<Endpoint, Optional<AppendLimits>> standbyLimits =
      peer -> Optional.empty();

  private volatile LongFunction<Optional<LogEntry>> log = index -> Optional.empty();

  ReplicationClient() {
    super(new PeerClient());
  }

  @Override
  public boolean init(RpcOptions options) {
    if (options instanceof NodeOptions node && node.getRaftOptions() instanceof AppendLimits own) {
      limits = own;
    }
    if (options instanceof SecuredOptions secured) {
      secured.tls().ifPresent(((PeerClient) getRpcClient())::secure);
    }
    return super.init(options);
  }

  /** Sets the check for whether the replica may stand for election; until then it may not. */
  void stands(Predicate<RequestVoteRequest> allowed) {
    mayStand = allowed;
  }

  /** Sends nothing while {@code condition} holds, which must not wait. */
  void silentWhile(BooleanSupplier condition) {
    silent = condition;
  }

  /** Where large entries are loaded from; until then none can be sent. */
  void loadsFrom(LongFunction<Optional<LogEntry>> entries) {
    log = entries;
  }

  /** Gives the followers that are {@code standbys} limits of their own. */
  void separate(Predicate<Endpoint> standbys) {
    Optional<AppendLimits> own = Optional.of(limits.forStandbys());
    standbyLimits = peer -> standbys.test(peer) ? own : Optional.empty();
  }

  /** Paces the followers that get their first append from now on. */
  void paceBy(AppendPacer.Leader leader) {
    pace = leader;
  }

  /** {@link AppendPacer#suspend} for all followers; true if it is for any. */
  boolean suspendPacing() {
    boolean delayed = false;
    for (FollowerAppends follower : outgoing.values()) {
      delayed |= follower.pacer().suspend();
    }
    return delayed;
  }

  /** Whether entries for {@code follower} wait to be sent. */
  boolean holdsEntries(Endpoint follower) {
    return outgoing.containsKey(follower) && outgoing.get(follower).isBusy();
  }

  /** Whether entries are in flight to {@code follower}. */
  boolean awaitsReply(Endpoint follower) {
    return outgoing.containsKey(follower) && outgoing.get(follower).awaitsReply();
  }

  /** Whether some of them are so large that {@code follower} may wait for memory to read them. */
  boolean awaitsMemory(Endpoint follower) {
    return outgoing.containsKey(follower) && outgoing.get(follower).awaitsMemory();
  }

  /** Pings {@code follower} on the connection for its entries. Never waits. */
  CompletableFuture<?> pingBehindEntries(Endpoint follower) {
    return ((PeerClient) getRpcClient()).ping(bulk(follower).toString());
  }

  /** Discards the entries and heartbeats that are on their way to {@code follower}. Never waits. */
  void resetConnections(Endpoint follower) {
    ((PeerClient) getRpcClient()).reset(bulk(follower).toString());
    ((PeerClient) getRpcClient()).reset(follower.toString());
  }

  /** Runs {@code task} whenever JRaft has processed a follower's reply to an append. */
  void afterEntries(Runnable task) {
    afterEntries = task;
  }

  void reportTo(LogRetention told) {
    retention = told;
  }

  /** The node's replicators; JRaft registers them before it sends anything. */
  ReplicatorGroup replicators() {
    return replicators;
  }

  /** The highest commit index sent to any follower. */
  long toldCommitted() {
    return toldCommitted.get();
  }

  /**
   * The leader's clock as it comes with a read index that is asked for from now until the next
   * call; else {@link QueryClock#UNKNOWN}. Replies to earlier requests count for nothing.
   */
  LongSupplier nextToldClock() {
    AtomicLong next = new AtomicLong(QueryClock.UNKNOWN);
    toldClock = next;
    return next::get;
  }

  /** Whether {@code follower} has a snapshot to install, and has not replied yet. */
  boolean installing(Endpoint follower) {
    return installs.stream().anyMatch(install -> install.follower.equals(follower));
  }

  @Override
  public void registerConnectEventListener(ReplicatorGroup group) {
    replicators = group;
    ClientServiceConnectionEventProcessor connected =
        new ClientServiceConnectionEventProcessor(group);
    getRpcClient()
        .addConnectionEventProcessor(
            ConnectionEventType.CONNECT,
            (address, connection) -> {
              if (!PeerClient.isLane(address)) {
                connected.onEvent(address, connection);
              }
            });
  }

  /** Whether both connections to {@code endpoint} are there. */
  @Override
  public boolean checkConnection(Endpoint endpoint) {
    return super.checkConnection(endpoint) && super.checkConnection(bulk(endpoint));
  }

  /** Whether heartbeats and votes can be sent; what is missing is made in the background. */
  @Override
  public boolean checkConnection(Endpoint endpoint, boolean createIfAbsent) {
    super.checkConnection(bulk(endpoint), createIfAbsent);
    return super.checkConnection(endpoint, createIfAbsent);
  }

  /** The peer's endpoint on the separate connection for large messages. */
  private Endpoint bulk(Endpoint endpoint) {
    return TestFault.HEARTBEATS_QUEUED.active()
        ? endpoint
        : bulk.computeIfAbsent(endpoint, Bulk::new);
  }

  @Override
  public void invokeAsync(
      Endpoint endpoint,
      Object request,
      InvokeContext context,
      InvokeCallback callback,
      long timeoutMillis)
      throws InterruptedException, RemotingException {
    if (silent.getAsBoolean()) {
      throw new RemotingException("not sent: this replica gives way");
    }
    if (request instanceof AppendEntriesRequest append) {
      toldCommitted.accumulateAndGet(append.getCommittedIndex(), Math::max);
      InvokeCallback replied = observed(append, callback);
      if (append.hasData() || append.getEntriesCount() > 0) {
        limitedAppendsTo(endpoint, append, timeoutMillis).pacer().add(append, replied);
      } else {
        super.invokeAsync(endpoint, request, context, replied, timeoutMillis);
      }
    } else if (request instanceof RequestVoteRequest vote) {
      if (!mayStand.test(vote)) {
        throw hearsLeader();
      }
      InvokeCallback replied = vote.getPreVote() ? new PreVote(vote, callback) : callback;
      super.invokeAsync(endpoint, request, context, replied, timeoutMillis);
    } else if (request instanceof InstallSnapshotRequest offer) {
      report(offer);
      install(endpoint, request, context, callback, timeoutMillis);
    } else if (request instanceof GetFileRequest) {
      super.invokeAsync(bulk(endpoint), request, context, callback, timeoutMillis);
    } else if (request instanceof ReadIndexRequest) {
      ask(endpoint, request, context, new ReadIndex(toldClock, callback), timeoutMillis);
    } else {
      super.invokeAsync(endpoint, request, context, callback, timeoutMillis);
    }
  }

  private FollowerAppends limitedAppendsTo(
      Endpoint endpoint, AppendEntriesRequest append, long timeoutMillis) {
    FollowerAppends appends = appendsTo(endpoint, timeoutMillis);
    Optional<AppendLimits> own = standbyLimits.apply(endpoint);
    // A standby may have got a new replicator since its last append.
    if (appends.countIn(own.orElse(limits)) || own.isPresent()) {
      Optional.ofNullable(replicators.getReplicator(JRaftUtils.getPeerId(append.getPeerId())))
          .ifPresent(own.orElse(limits)::govern);
    }
    return appends;
  }

  private InvokeCallback observed(AppendEntriesRequest request, InvokeCallback callback) {
    LogRetention told = retention;
    return told == null || told.isIdle() ? callback : new Acknowledgement(request, callback);
  }

  private void report(InstallSnapshotRequest offer) {
    if (retention != null) {
      long id = SnapshotSource.Address.parse(offer.getUri()).orElseThrow().readerId();
      retention.offered(
          offer.getPeerId(),
          offer.getMeta().getLastIncludedIndex(),
          () -> SnapshotPieces.requests(id));
    }
  }

  /** Sends a read-index request, connecting first if need be: a client waits for the reply. */
  private void ask(
      Endpoint leader,
      Object request,
      InvokeContext context,
      InvokeCallback callback,
      long timeoutMillis)
      throws InterruptedException, RemotingException {
    CompletableFuture<Void> connected =
        ((PeerClient) getRpcClient()).connected(leader.toString(), timeoutMillis);
    if (connected.isDone()) {
      super.invokeAsync(leader, request, context, callback, timeoutMillis);
      return;
    }
    connected.whenComplete((done, failure) -> {
      Throwable refused = failure;
      try {
        if (failure == null) {
          super.invokeAsync(leader, request, context, callback, timeoutMillis);
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        refused = e;
      } catch (RemotingException | RuntimeException e) {
        refused = e;
      }
      if (refused != null) {
        callback.complete(null, new RemotingException("not connected to " + leader, refused));
      }
    });
  }

  private static RemotingException hearsLeader() {
    return new RemotingException("not asked for: this replica hears a leader");
  }

  /** JRaft gives all appends the same timeout. */
  private FollowerAppends appendsTo(Endpoint follower, long timeoutMillis) {
    return outgoing.computeIfAbsent(
        follower,
        peer ->
            new FollowerAppends(
                new BulkLink(bulk(peer), timeoutMillis),
                limits,
                new OutgoingEntries(peer, index -> log.apply(index)),
                pace));
  }

  private void install(
      Endpoint endpoint,
      Object request,
      InvokeContext context,
      InvokeCallback callback,
      long timeoutMillis)
      throws InterruptedException, RemotingException {
    Install install = new Install(endpoint, callback);
    try {
      super.invokeAsync(bulk(endpoint), request, context, install, timeoutMillis);
    } catch (InterruptedException | RemotingException | RuntimeException e) {
      installs.remove(install);
      throw e;
    }
  }

  /** JRaft pings a peer to have a connection to it, with the lock held that commits need. */
  @Override
  public Object invokeSync(
      Endpoint endpoint, Object request, InvokeContext context, long timeoutMillis)
      throws InterruptedException, RemotingException {
    if (request instanceof PingRequest) {
      if (standbyLimits.apply(endpoint).isPresent()) {
        // JRaft tries its learners again whenever it checks its majority.
        checkConnection(endpoint, true);
        throw new RemotingException("a standby is connected in the background");
      }
      super.invokeSync(bulk(endpoint), request, context, timeoutMillis);
    }
    return super.invokeSync(endpoint, request, context, timeoutMillis);
  }

  /** A peer's bulk endpoint: Bolt opens one connection for each distinct address string. */
  private static final class Bulk extends Endpoint {
    private static final long serialVersionUID = 1L;

    Bulk(Endpoint peer) {
      super(peer.getIp(), peer.getPort());
    }

    @Override
    public String toString() {
      return PeerClient.lane(super.toString());
    }
  }

  /** A callback that intercepts a reply before JRaft gets it. */
  private abstract static class PendingResponse implements InvokeCallback {
    final InvokeCallback callback;

    PendingResponse(InvokeCallback callback) {
      this.callback = callback;
    }

    @Override
    public Executor executor() {
      return callback.executor();
    }
  }

  /** A pre-vote reply. If a leader is back by then, it must not start an election. */
  private final class PreVote extends PendingResponse {
    private final RequestVoteRequest request;

    PreVote(RequestVoteRequest request, InvokeCallback callback) {
      super(callback);
      this.request = request;
    }

    @Override
    public void complete(Object result, Throwable failure) {
      if (failure == null && !mayStand.test(request)) {
        callback.complete(null, hearsLeader());
      } else {
        callback.complete(result, failure);
      }
    }
  }

  /** An append reply, which tells how far a follower's log goes. */
  private final class Acknowledgement extends PendingResponse {
    private final String follower;
    private final long index;

    Acknowledgement(AppendEntriesRequest request, InvokeCallback callback) {
      super(callback);
      follower = request.getPeerId();
      index = request.getPrevLogIndex() + request.getEntriesCount();
    }

    @Override
    public void complete(Object result, Throwable failure) {
      if (result instanceof AppendEntriesResponse response && response.getSuccess()) {
        retention.acknowledged(follower, index);
      }
      callback.complete(result, failure);
    }
  }

  /** A read-index reply, which may carry the leader's clock. */
  private static final class ReadIndex extends PendingResponse {
    private final AtomicLong clock;

    ReadIndex(AtomicLong clock, InvokeCallback callback) {
      super(callback);
      this.clock = clock;
    }

    @Override
    public void complete(Object result, Throwable failure) {
      if (result instanceof ReadIndexResponse response) {
        ReadIndexClock.of(response).ifPresent(clock::set);
      }
      callback.complete(result, failure);
    }
  }

  /** The reply to an InstallSnapshot request. */
  private final class Install extends PendingResponse {
    private final Endpoint follower;

    Install(Endpoint follower, InvokeCallback callback) {
      super(callback);
      this.follower = follower;
      installs.add(this);
    }

    @Override
    public void complete(Object result, Throwable failure) {
      installs.remove(this);
      callback.complete(result, failure);
    }
  }

  private final class BulkLink implements FollowerAppends.Link {
    private final Endpoint follower;
    private final long timeoutMillis;

    BulkLink(Endpoint follower, long timeoutMillis) {
      this.follower = follower;
      this.timeoutMillis = timeoutMillis;
    }

    @Override
    public boolean isConnected() {
      return ReplicationClient.super.checkConnection(follower);
    }

    @Override
    public void send(AppendEntriesRequest request, InvokeCallback callback, long extraMillis)
        throws InterruptedException, RemotingException {
      ReplicationClient.super.invokeAsync(
          follower, request, null, callback, timeoutMillis + extraMillis);
    }

    @Override
    public void replied() {
      afterEntries.run();
    }
  }
}
