package io.raftwood.raft.jraft;

import com.alipay.remoting.Connection;
import com.alipay.remoting.ConnectionEventType;
import com.alipay.remoting.config.BoltServerOption;
import com.alipay.remoting.rpc.RpcConfigs;
import com.alipay.sofa.jraft.JRaftUtils;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.rpc.ProtobufMsgFactory;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import com.alipay.sofa.jraft.rpc.impl.PingRequestProcessor;
import com.alipay.sofa.jraft.rpc.impl.core.TimeoutNowRequestProcessor;
import com.alipay.sofa.jraft.util.Endpoint;
import io.raftwood.concurrent.Daemons;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerService;
import io.raftwood.peer.PeerTransport;
import io.raftwood.peer.identity.LocalNode;
import io.raftwood.peer.tls.PeerTls;
import io.raftwood.raft.DiskWatch;
import io.raftwood.raft.PeerChanges;
import io.raftwood.raft.jraft.patch.FrontHandlers;
import io.raftwood.raft.jraft.patch.PeerProtocol;
import io.raftwood.raft.jraft.request.AppendProcessor;
import io.raftwood.raft.jraft.request.AppendThreads;
import io.raftwood.raft.jraft.request.ElectionGuard;
import io.raftwood.raft.jraft.request.GuardedVoteProcessor;
import io.raftwood.raft.jraft.request.ReadIndexProcessor;
import io.raftwood.raft.jraft.request.TransferAnnouncement;
import io.raftwood.raft.queue.BatchDelay;
import io.raftwood.raft.time.WallClocks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What all replicas of a node share: the Raft port, the transport, timers and threads.
 *
 * <p>The port listens on its own address only (JRaft by itself listens on all), serves the seven
 * processors that replication needs (those of JRaft's CLI only after {@link #serveCli}), and reads
 * no object serialization.
 */
public final class JRaftRuntime implements AutoCloseable {
  /** For so long after giving way for slow links, a replica does not do so again. */
  public static final Duration LINK_PROBATION = Duration.ofMinutes(5);

  private static final int RAFT_RPC_THREADS = 4;

  // Bolt keeps serializers in statics, for the process, and JRaft its settings.
  static {
    // JRaft would keep up to 256 buffers of appends, of up to 4 MiB each, for every thread.
    System.setProperty("jraft.max_collector_size_per_thread", "0");
    // Appends that arrive together must each go to their replica's own thread.
    System.setProperty(RpcConfigs.DISPATCH_MSG_LIST_IN_DEFAULT_EXECUTOR, "false");
    ProtobufMsgFactory.load();
    PeerFrameSerializer.install();
    PeerProtocol.install();
  }

  private final NodeAddress address;
  private final Optional<PeerTls> tls;
  private final PeerServices services = new PeerServices();
  private final ElectionGuard guard = new ElectionGuard(System::nanoTime);
  private final AppendThreads appendThreads = new AppendThreads();
  private final BoltRpcServer server;
  private final BoltTransport transport;
  private final FileThreads files = new FileThreads();
  private final ScheduledExecutorService ticker = newTicker();
  private final Executor raftExecutor;

  private final SnapshotTraffic snapshots = new SnapshotTraffic();
  private final DiskWatch disk = new DiskWatch();
  private final AtomicLong slowLinks = new AtomicLong();
  private final AtomicBoolean started = new AtomicBoolean();
  private volatile boolean cli;

  /** Prepares the port at {@code address}, which must name one interface, not all. */
  public JRaftRuntime(NodeAddress address) {
    this(address, Optional.empty());
  }

  /** Like {@link #JRaftRuntime(NodeAddress)}, but authenticates peers by {@code tls} if present. */
  public JRaftRuntime(NodeAddress address, Optional<PeerTls> tls) {
    this.address = address;
    this.tls = tls;
    raftExecutor = JRaftUtils.createExecutor("raft-rpc-", RAFT_RPC_THREADS);
    transport = new BoltTransport(address, services, tls);
    server = newServer(address);
    services.register(PeerMessageKind.TRANSFER_ANNOUNCEMENT, TransferAnnouncement.service(guard));
    services.register(PeerMessageKind.WALL_CLOCK, WallClocks.service(System::currentTimeMillis));
  }

  public NodeAddress address() {
    return address;
  }

  private BoltRpcServer newServer(NodeAddress at) {
    com.alipay.remoting.rpc.RpcServer bolt =
        new com.alipay.remoting.rpc.RpcServer(at.host(), at.port(), true);
    tls.ifPresent(known ->
        bolt.option(
            BoltServerOption.EXTENDED_NETTY_CHANNEL_HANDLER, new FrontHandlers(known::accepting)));
    bolt.registerUserProcessor(new PeerProcessor(services, transport.identities()));
    bolt.addConnectionEventProcessor(ConnectionEventType.CONNECT, this::connected);
    BoltRpcServer raft = new BoltRpcServer(bolt);
    raft.registerProcessor(new AppendProcessor(raftExecutor, guard, appendThreads));
    raft.registerProcessor(new GuardedVoteProcessor(raftExecutor, guard));
    snapshots.register(raft);
    raft.registerProcessor(new PingRequestProcessor(raftExecutor));
    raft.registerProcessor(new TimeoutNowRequestProcessor(raftExecutor));
    raft.registerProcessor(new ReadIndexProcessor(raftExecutor));
    return raft;
  }

  /**
   * Closes connections accepted during shutdown. Bolt's server goes on accepting for a moment after
   * it has closed its connections, and those would stay open but never be served.
   */
  private void connected(String remote, Connection connection) {
    if (ticker.isShutdown()) {
      connection.close();
    }
  }

  /**
   * Opens the port.
   *
   * @throws IllegalStateException when it cannot be bound; the message names it
   */
  public void start() {
    try {
      server.init(null);
    } catch (RuntimeException e) {
      throw new IllegalStateException(
          "cannot listen on Raft address " + address + ": " + e.getMessage(), e);
    }
    NodeManager.getInstance().addAddress(endpoint());
    transport.start();
    started.set(true);
  }

  /** Has requests name {@code node}, and refuses those for others; before {@link #start}. */
  public void identify(LocalNode node) {
    transport.identities().identify(node);
  }

  /**
   * Runs {@code task}, on a network thread, when a node that this one has called says that its
   * cluster has succeeded this one's.
   */
  public void onSucceeded(Runnable task) {
    transport.identities().onSucceeded(task);
    tls.ifPresent(secured -> secured.onRejected(transport.identities()::rejected));
  }

  /** Names the nodes whose backlog must cost the voters nothing. */
  public void standbysAt(List<NodeAddress> addresses) {
    transport.standbysAt(addresses);
  }

  boolean isStandby(Endpoint peer) {
    return transport.isStandby(peer);
  }

  /** Serves messages of {@code kind} from now on. */
  public void serve(PeerMessageKind kind, PeerService service) {
    services.register(kind, service);
  }

  /**
   * Lets clients of JRaft's {@code CliService} ask and change; before {@link #start}, and before
   * any replica starts. Whoever reaches the Raft port may then use it.
   */
  public void serveCli(PeerChanges changes) {
    CliRpc.register(server, raftExecutor, changes);
    cli = true;
  }

  boolean servesCli() {
    return cli;
  }

  /** The transport for requests to other nodes. */
  public PeerTransport transport() {
    return transport;
  }

  /**
   * Asks this node through its own port, as another node would. Empty if the node dials TLS: the
   * port refuses whoever shows this node's certificate.
   */
  public Optional<PeerTransport> ownPort() {
    return tls.filter(known -> known.pass().dialsTls()).isPresent()
        ? Optional.empty()
        : Optional.of(transport::send);
  }

  /** Runs short periodic work of the replicas; tasks must not block. */
  public ScheduledExecutorService ticker() {
    return ticker;
  }

  /** Rings on the {@link #ticker}. */
  BatchDelay.Alarm alarm() {
    return (nanos, task) -> ticker.schedule(task, nanos, TimeUnit.NANOSECONDS);
  }

  /** Where messages of other nodes are served; tasks may read from the disk. */
  public Executor peerThreads() {
    return PeerProtocol.pool();
  }

  /** Runs file work of the replicas (state hashes, the scrub). */
  Executor background() {
    return files.checks();
  }

  /** Times the replicas' log writes, and tells them of a stall. */
  public DiskWatch disk() {
    return disk;
  }

  /** How often a leader here has given way because its links were slow. */
  public AtomicLong slowLinks() {
    return slowLinks;
  }

  FileThreads files() {
    return files;
  }

  /** How connections to other nodes are secured, if they are. */
  public Optional<PeerTls> tls() {
    return tls;
  }

  /** Bytes of snapshots that this node has sent since it started. */
  public long snapshotBytesSent() {
    return snapshots.sentBytes();
  }

  SnapshotTraffic snapshots() {
    return snapshots;
  }

  ElectionGuard guard() {
    return guard;
  }

  AppendThreads appendThreads() {
    return appendThreads;
  }

  private Endpoint endpoint() {
    return new Endpoint(address.host(), address.port());
  }

  /** Closes the port if it is open; the replicas must be stopped before. Idempotent. */
  @Override
  public void close() {
    ticker.shutdownNow();
    if (started.compareAndSet(true, false)) {
      NodeManager.getInstance().removeAddress(endpoint());
      server.shutdown();
      transport.stop();
    }
    snapshots.close();
    if (raftExecutor instanceof ExecutorService) {
      ((ExecutorService) raftExecutor).shutdown();
    }
  }

  /** Nearly all request timers are cancelled: they must neither pile up nor wake the ticker. */
  private static ScheduledExecutorService newTicker() {
    ScheduledThreadPoolExecutor ticker =
        new ScheduledThreadPoolExecutor(1, Daemons.named("raft-ticker"));
    ticker.setRemoveOnCancelPolicy(true);
    return ticker;
  }
}
