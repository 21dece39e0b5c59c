package io.raftwood.raft.jraft.patch;

import com.alipay.sofa.jraft.FSMCaller;
import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.core.BallotBox;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.NodeMetrics;
import com.alipay.sofa.jraft.core.Replicator;
import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.ReplicatorOptions;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosure;
import com.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import com.alipay.sofa.jraft.rpc.impl.core.DefaultRaftClientService;
import com.alipay.sofa.jraft.storage.LogManager;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.ThreadId;
import com.google.protobuf.Message;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;

/** The leader {@code a} in term 5, without a network: a test says who answers its heartbeats. */
final class LeaderFixture {
  private static final long TERM = 5;
  static final long COMMITTED = 42;

  /** In entries, as JRaft understands it. */
  private static final int LAG_MAX = 10;

  final NodeImpl node;
  private final BallotBox ballots = new BallotBox();
  private final Map<PeerId, AppendEntriesResponse> replies = new HashMap<>();
  final List<PeerId> asked = new ArrayList<>();
  private final Set<PeerId> farBehind = new HashSet<>();
  private final RaftOptions options = new RaftOptions();
  private final Set<PeerId> unconnected = new HashSet<>();
  private long committedTerm = TERM;

  private LeaderFixture(NodeImpl node, String voters, String oldVoters) {
    this.node = node;
    set("state", State.STATE_LEADER);
    set("currTerm", TERM);
    options.setMaxReadIndexLag(LAG_MAX);
    set("raftOptions", options);
    set("metrics", new NodeMetrics(false));
    set("conf", new ConfigurationEntry(new LogId(1, 1), of(voters), of(oldVoters)));
    new PrivateField<>(BallotBox.class, "lastCommittedIndex").set(ballots, COMMITTED);
    set("ballotBox", ballots);
    set("fsmCaller", fake(FSMCaller.class, Map.of("getLastAppliedIndex", arguments -> 0L)));
    set("logManager", log(COMMITTED));
    set("options", new NodeOptions());
    set("rpcService", new Network());
    set(
        "replicatorGroup",
        fake(
            ReplicatorGroup.class,
            Map.of("sendHeartbeat", this::heartbeat, "getReplicator", this::replicator)));
  }

  /** While {@code oldVoters} are replaced by {@code voters}, or after that if there are none. */
  static LeaderFixture mended(String voters, String oldVoters) {
    return new LeaderFixture(
        new PatchedNode("data-0", peer('a'), () -> CompletableFuture.completedFuture(null)),
        voters,
        oldVoters);
  }

  /** A leader with unpatched JRaft. */
  static LeaderFixture plain(String voters, String oldVoters) {
    return new LeaderFixture(new NodeImpl("data-0", peer('a')), voters, oldVoters);
  }

  /** One letter for each peer. */
  private static Configuration of(String peers) {
    Configuration configuration = new Configuration();
    peers.chars().forEach(letter -> configuration.addPeer(peer(letter)));
    return configuration;
  }

  private static PeerId peer(int letter) {
    return new PeerId("127.0.0.1", letter);
  }

  private <T> void set(String field, T value) {
    new PrivateField<T>(NodeImpl.class, field).set(node, value);
  }

  /** What JRaft does with an argument list. */
  private interface Behaviour {
    Object of(Object... arguments);
  }

  private LogManager log(long lastIndex) {
    return fake(
        LogManager.class,
        Map.of("getTerm", arguments -> committedTerm, "getLastLogIndex", arguments -> lastIndex));
  }

  private Object replicator(Object... arguments) {
    ReplicatorOptions follower = new ReplicatorOptions();
    follower.setNode(node);
    follower.setPeerId((PeerId) arguments[0]);
    follower.setLogManager(log(farBehind.contains((PeerId) arguments[0]) ? 0 : COMMITTED));
    return new ThreadId(new Replicator(follower, options), (id, data, error) -> {});
  }

  private static <T> T fake(Class<T> type, Map<String, Behaviour> behaviours) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, called, arguments) -> behaviours.get(called.getName()).of(arguments)));
  }

  @SuppressWarnings("unchecked") // JRaft's own signature
  private Object heartbeat(Object... arguments) {
    PeerId to = (PeerId) arguments[0];
    var closure = (RpcResponseClosure<AppendEntriesResponse>) arguments[1];
    asked.add(to);
    AppendEntriesResponse reply = replies.get(to);
    closure.setResponse(reply);
    closure.run(reply == null ? new Status(1, "cut off") : Status.OK());
    return null;
  }

  /** For heartbeats that pass no replicator. */
  private final class Network extends DefaultRaftClientService {
    Network() {
      super(null, null);
    }

    @Override
    public boolean checkConnection(Endpoint endpoint, boolean createIfAbsent) {
      return !unconnected.contains(peer(endpoint.getPort()));
    }

    @Override
    public <T extends Message> Future<Message> invokeWithDone(
        Endpoint to, Message request, RpcResponseClosure<T> done, int millis, Executor executor) {
      heartbeat(peer(to.getPort()), done);
      return CompletableFuture.completedFuture(request);
    }
  }

  /** There is no connection to these. */
  LeaderFixture unconnected(String peers) {
    peers.chars().forEach(letter -> unconnected.add(peer(letter)));
    return this;
  }

  /** One more entry is committed. */
  void commits() {
    new PrivateField<>(BallotBox.class, "lastCommittedIndex").set(ballots, committed() + 1);
  }

  /** As if it had been deposed and elected again. */
  void electedAgain() {
    set("currTerm", TERM + 1);
  }

  /** These will answer that they follow; the others do not answer. */
  LeaderFixture followedBy(String peers) {
    peers.chars().forEach(letter -> replies(letter, TERM, true));
    return this;
  }

  /** This one gets the entries and has no vote. */
  LeaderFixture withLearner(int letter) {
    ConfigurationEntry entry =
        new PrivateField<ConfigurationEntry>(NodeImpl.class, "conf").of(node);
    entry.getConf().addLearner(peer(letter));
    return this;
  }

  /** They have nothing in their logs. */
  LeaderFixture farBehind(String peers) {
    peers.chars().forEach(letter -> farBehind.add(peer(letter)));
    return this;
  }

  void replies(int letter, long term, boolean success) {
    replies.put(
        peer(letter), AppendEntriesResponse.newBuilder().setTerm(term).setSuccess(success).build());
  }

  long committed() {
    return ballots.getLastCommittedIndex();
  }

  /** As a leader that has committed nothing in its term. */
  LeaderFixture newlyElected() {
    committedTerm = TERM - 1;
    return this;
  }

  /** Whether {@code letter} gets a read index. */
  boolean confirmsFor(int letter) {
    Reply reply = new Reply();
    node.handleReadIndexRequest(question(letter), reply);
    return confirms(reply);
  }

  /** Sends from a thread that must not wait; empty if it is left to one that may. */
  Optional<Boolean> confirmsAtOnceFor(int letter) {
    Reply reply = new Reply();
    return ((PatchedNode) node).handleAtOnce(question(letter), reply)
        ? Optional.of(confirms(reply))
        : reply.status.map(Status::isOk);
  }

  private static ReadIndexRequest question(int letter) {
    return ReadIndexRequest.newBuilder()
        .setGroupId("data-0")
        .setServerId(peer(letter).toString())
        .build();
  }

  private boolean confirms(Reply reply) {
    return reply.status.orElseThrow().isOk()
        && reply.getResponse().getSuccess()
        && reply.getResponse().getIndex() == committed();
  }

  private static final class Reply extends RpcResponseClosureAdapter<ReadIndexResponse> {
    Optional<Status> status = Optional.empty();

    @Override
    public void run(Status reply) {
      status = Optional.of(reply);
    }
  }
}
