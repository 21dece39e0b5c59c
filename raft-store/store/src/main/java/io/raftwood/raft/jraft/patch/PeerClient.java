package io.raftwood.raft.jraft.patch;

import com.alipay.remoting.Connection;
import com.alipay.remoting.ConnectionEventType;
import com.alipay.remoting.InvokeCallback;
import com.alipay.remoting.Url;
import com.alipay.remoting.config.BoltClientOption;
import com.alipay.remoting.exception.RemotingException;
import com.alipay.remoting.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.raftwood.concurrent.Daemons;
import io.raftwood.peer.tls.PeerRefusedException;
import io.raftwood.peer.tls.PeerTls;
import io.raftwood.raft.TestFault;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A Bolt client for messages between nodes, without these defects of Bolt 1.6.12:
 *
 * <ul>
 *   <li>A connection with much to write counts as none, and what is to be sent fails. Here it waits
 *       its turn; the sender bounds what is in flight.
 *   <li>Each connection that cannot be made in the background is logged with a stack trace. Here
 *       {@link Reachability} logs it.
 *   <li>A peer that hangs up at once is not dialed for ten minutes, see {@link DeadPools}.
 *   <li>If another thread closes a connection that the peer has just closed, its requests are not
 *       failed. One without a timeout, such as a snapshot, is then awaited for ever.
 *   <li>A timer wakes a hundred times a second, see {@link LoopRemoting}.
 * </ul>
 */
public final class PeerClient extends RpcClient {
  /** JRaft's own limit, too. */
  private static final int CONNECT_MILLIS = 1000;

  private static final int PING_MILLIS = 600_000;

  private static final ExecutorService DIALERS =
      Executors.newCachedThreadPool(Daemons.named("raft-dial"));

  private final Map<String, CompletableFuture<Void>> dialing = new ConcurrentHashMap<>();
  private boolean secured;

  public PeerClient() {
    setAddressParser(new PeerAddresses());
    addConnectionEventProcessor(ConnectionEventType.CONNECT, (remote, made) -> watchName(made));
    addConnectionEventProcessor(ConnectionEventType.CONNECT, (remote, made) -> watchClose(made));
  }

  private static void watchClose(Connection connection) {
    connection.getChannel().closeFuture().addListener(closed -> connection.onClose());
  }

  private static void watchName(Connection connection) {
    String host = connection.getUrl().getIp();
    InetSocketAddress remote = connection.getRemoteAddress();
    if (remote != null && !remote.getAddress().getHostAddress().equals(host)) {
      MovedPeers.watch(
          connection.getChannel(), remote.getAddress(), () -> HostAddresses.OF_PEERS.known(host));
    }
  }

  /** Secures each connection by {@code tls}; call before the client is started. */
  public void secure(PeerTls tls) {
    secured = tls.pass().dialsTls();
    option(BoltClientOption.EXTENDED_NETTY_CHANNEL_HANDLER, new FrontHandlers(tls::dialing));
  }

  /** The address of a second connection to the peer, so that neither delays the other. */
  public static String lane(String address) {
    return address + PeerAddresses.LANE;
  }

  /** Whether {@code address} is from {@link #lane}. */
  public static boolean isLane(String address) {
    return address.endsWith(PeerAddresses.LANE);
  }

  @Override
  public void startup() {
    if (!TestFault.HEARTBEATS_QUEUED.active()) {
      option(BoltClientOption.NETTY_BUFFER_HIGH_WATER_MARK, Integer.MAX_VALUE);
    }
    super.startup();
    PeerConnections.install(this);
    rpcRemoting = new LoopRemoting(this);
  }

  /** Never waits: what is to be created is created in the background, and is not there yet. */
  @Override
  public boolean checkConnection(String address, boolean createIfAbsent, boolean createAsync) {
    Connection connection = getConnectionManager().get(address);
    if (connection != null && connection.getChannel().isWritable()) {
      return true;
    }
    if (connection == null && createIfAbsent) {
      // A failure has been logged, and the caller asks again if it needs the connection.
      CompletableFuture<Void> unused = dial(address);
    }
    return false;
  }

  /**
   * Completes once there is a connection to {@code address}, or fails within {@code millis}. At
   * once without TLS: then whoever sends connects.
   */
  public CompletableFuture<Void> connected(String address, long millis) {
    return !secured || getConnectionManager().get(address) != null
        ? CompletableFuture.completedFuture(null)
        : dial(address).copy().orTimeout(millis, TimeUnit.MILLISECONDS);
  }

  /** Sends JRaft's ping if there is a connection to {@code address}, and fails otherwise. */
  public CompletableFuture<?> ping(String address) {
    CompletableFuture<Object> reply = new CompletableFuture<>();
    InvokeCallback callback =
        new InvokeCallback() {
          @Override
          public void onResponse(Object result) {
            reply.complete(result);
          }

          @Override
          public void onException(Throwable failure) {
            reply.completeExceptionally(failure);
          }

          @Override
          public Executor getExecutor() {
            return Runnable::run;
          }
        };
    Connection connection = getConnectionManager().get(address);
    if (connection == null) {
      return CompletableFuture.failedFuture(new RemotingException("not connected to " + address));
    }
    try {
      invokeWithCallback(
          connection, PingRequest.newBuilder().setSendTimestamp(0).build(), callback, PING_MILLIS);
    } catch (RemotingException e) {
      reply.completeExceptionally(e);
    }
    return reply;
  }

  /** Closes the connection to {@code address}, and discards what the kernel has not sent yet. */
  public void reset(String address) {
    Connection connection = getConnectionManager().get(address);
    if (connection != null) {
      Channel channel = connection.getChannel();
      // Only this thread closes the socket, whose options cannot be set afterwards.
      channel
          .eventLoop()
          .execute(() -> {
            if (channel.isOpen()) {
              channel.config().setOption(ChannelOption.SO_LINGER, 0);
              var unused = channel.close();
            }
          });
    }
  }

  /** Connects in the background, one attempt per address at a time. */
  private CompletableFuture<Void> dial(String address) {
    CompletableFuture<Void> begun = new CompletableFuture<>();
    CompletableFuture<Void> other = dialing.putIfAbsent(address, begun);
    if (other != null) {
      return other;
    }
    DIALERS.execute(() -> {
      try {
        connectNow(address, CONNECT_MILLIS);
        begun.complete(null);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        begun.completeExceptionally(e);
      } catch (RemotingException | RuntimeException e) {
        begun.completeExceptionally(e);
      } finally {
        dialing.remove(address);
      }
    });
    return begun;
  }

  /** Whether connections use TLS, whose handshake may take longer than a caller can wait. */
  boolean secured() {
    return secured;
  }

  /**
   * Makes sure that there is a connection; waits for it. One with TLS goes on being made when the
   * time is over.
   */
  public void connect(String address, int millis) throws RemotingException, InterruptedException {
    if (!secured) {
      connectNow(address, millis);
    } else if (getConnectionManager().get(address) == null) {
      try {
        dial(address).get(millis, TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        throw new RemotingException("not connected within " + millis + " ms", e);
      } catch (ExecutionException e) {
        throw new RemotingException(deepest(e).getMessage(), e.getCause());
      }
    }
  }

  private void connectNow(String address, int millis)
      throws RemotingException, InterruptedException {
    Url url = getAddressParser().parse(address);
    try {
      if (getConnection(url, millis) == null) {
        DeadPools.forget(getConnectionManager(), url);
      }
    } catch (RemotingException e) {
      Throwable cause = deepest(e);
      if (!(cause instanceof PeerRefusedException)) {
        // A refusal has been logged.
        Reachability.OF_PEERS.peer(LoopRemoting.peer(url)).failed(reason(cause));
      }
      throw e;
    }
  }

  private static Throwable deepest(Throwable failure) {
    Throwable cause = failure;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }

  /** The error message without the name of the system call, for operators. */
  private static String reason(Throwable cause) {
    return String.valueOf(cause.getMessage())
        .replaceFirst("^.* failed with error\\(-\\d+\\): ", "");
  }
}
