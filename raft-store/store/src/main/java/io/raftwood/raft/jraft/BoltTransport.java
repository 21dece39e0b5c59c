package io.raftwood.raft.jraft;

import com.alipay.remoting.InvokeCallback;
import com.alipay.remoting.exception.RemotingException;
import com.alipay.remoting.rpc.exception.InvokeTimeoutException;
import com.alipay.sofa.jraft.util.Endpoint;
import io.netty.util.concurrent.BlockingOperationException;
import io.raftwood.bytes.Bytes;
import io.raftwood.concurrent.Daemons;
import io.raftwood.peer.Distances;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerException;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerTransport;
import io.raftwood.peer.identity.IdentityCheck;
import io.raftwood.peer.tls.PeerTls;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.jraft.patch.PeerClient;
import io.raftwood.raft.jraft.patch.PeerProtocol;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Collectors;

/**
 * The transport between nodes, over Bolt connections, one per peer. Dialing, which blocks, happens
 * on a thread of its own; a peer that just refused a connection is not dialed again for {@link
 * #REDIAL_NANOS}, so that a dead node costs its callers nothing.
 */
public final class BoltTransport implements PeerTransport {

  private static final int DIAL_QUEUE = 1024;
  private static final long REDIAL_NANOS = 200_000_000L;

  /** However long a call may take, a dead host does not hold a dialing thread for longer. */
  private static final int DIAL_MILLIS_MAX = 10_000;

  private final NodeAddress self;
  private final PeerServices services;
  private final IdentityCheck identities;
  private final PeerClient client = new PeerClient();

  /** One for each peer, so that hosts that are gone delay no connection to the others. */
  private final Map<NodeAddress, ExecutorService> dialers = new ConcurrentHashMap<>();

  private final Map<NodeAddress, Long> refused = new ConcurrentHashMap<>();
  private final Distances distances = new Distances();
  private volatile Set<Endpoint> standbys = Set.of();

  /** Calls to {@code self} are served by {@code services} without the network. */
  public BoltTransport(NodeAddress self, PeerServices services, Optional<PeerTls> tls) {
    this.identities = new IdentityCheck(self);
    this.self = self;
    this.services = services;
    tls.ifPresent(client::secure);
  }

  IdentityCheck identities() {
    return identities;
  }

  public void start() {
    client.startup();
  }

  public void stop() {
    client.shutdown();
    dialers.values().forEach(ExecutorService::shutdownNow);
  }

  void standbysAt(List<NodeAddress> addresses) {
    standbys =
        addresses.stream()
            .map(at -> new Endpoint(at.host(), at.port()))
            .collect(Collectors.toSet());
  }

  boolean isStandby(Endpoint peer) {
    return standbys.contains(peer);
  }

  @Override
  public CompletableFuture<Bytes> call(
      NodeAddress address, PeerMessageKind kind, Bytes request, Duration timeout) {
    if (address.equals(self)) {
      return services.serve(kind.tag(), request).thenApply(BoltTransport::unwrap);
    }
    return send(address, kind, request, timeout);
  }

  @Override
  public long distanceNanos(NodeAddress address) {
    return distances.nanos(address, System.nanoTime());
  }

  /** As {@link #call}, but over the network even to this node itself. */
  CompletableFuture<Bytes> send(
      NodeAddress address, PeerMessageKind kind, Bytes request, Duration timeout) {
    PendingRequest call = new PendingRequest(address, kind, request, timeout);
    if (client.checkConnection(address.toString())) {
      call.send();
    } else {
      dial(call);
    }
    return call.reply;
  }

  private void dial(PendingRequest call) {
    if (failsAlready(call)) {
      return;
    }
    try {
      // Calls queued behind a failed dial must not dial again and delay the others.
      dialers
          .computeIfAbsent(
              call.address, _ -> Daemons.pool("peer-dial", 1, new ArrayBlockingQueue<>(DIAL_QUEUE)))
          .execute(() -> {
            if (!failsAlready(call) && call.connect()) {
              call.send();
            }
          });
    } catch (RejectedExecutionException e) {
      call.reply.completeExceptionally(
          new PeerException("too many requests are waiting for a connection", false));
    }
  }

  private boolean failsAlready(PendingRequest call) {
    Long refusedAt = refused.get(call.address);
    if (refusedAt != null && System.nanoTime() - refusedAt < REDIAL_NANOS) {
      call.fail("does not accept connections", false);
      return true;
    }
    if (call.deadline.passed()) {
      call.fail("not connected in time", false);
      return true;
    }
    return false;
  }

  private static Bytes unwrap(PeerFrame.Response response) {
    if (response.failed()) {
      throw new PeerException(Bytes.wrap(response.content()).toUtf8(), true);
    }
    return Bytes.wrap(response.content());
  }

  private final class PendingRequest implements InvokeCallback {
    final NodeAddress address;
    final PeerMessageKind kind;
    final PeerFrame.Request request;
    final Deadline deadline;
    final long begunNanos = System.nanoTime();
    final CompletableFuture<Bytes> reply = new CompletableFuture<>();

    PendingRequest(NodeAddress address, PeerMessageKind kind, Bytes request, Duration timeout) {
      this.address = address;
      this.kind = kind;
      this.request =
          new PeerFrame.Request(identities.wireTag(kind), identities.header(address), request);
      this.deadline = Deadline.after(Duration.ofMillis(Math.max(1, timeout.toMillis())));
    }

    /** Waits until there is a connection, or there certainly is none. */
    boolean connect() {
      try {
        client.connect(address.toString(), Math.min(DIAL_MILLIS_MAX, millisLeft()));
        refused.remove(address);
        return true;
      } catch (RemotingException e) {
        long now = System.nanoTime();
        refused.values().removeIf(at -> now - at >= REDIAL_NANOS);
        refused.put(address, now);
        fail(e.getMessage(), false);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        fail("interrupted", false);
      }
      return false;
    }

    private int millisLeft() {
      return (int) Math.max(1, Math.min(Integer.MAX_VALUE, deadline.remainingMillis()));
    }

    void send() {
      try {
        client.invokeWithCallback(address.toString(), request, this, millisLeft());
      } catch (InvokeTimeoutException e) {
        fail("no response in time", true);
      } catch (RemotingException e) {
        // Thrown before anything was written.
        fail(e.getMessage(), false);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        fail("interrupted", true);
      } catch (BlockingOperationException e) {
        // The connection was lost since it was checked, and this is a network thread.
        fail("not connected", false);
      }
    }

    @Override
    public void onResponse(Object result) {
      if (!(result instanceof PeerFrame.Response response)) {
        fail("sent an unexpected response", true);
      } else if (response.failed()) {
        failedThere(response.status(), Bytes.wrap(response.content()).toUtf8());
      } else {
        distances.sample(address, begunNanos, System.nanoTime());
        reply.complete(Bytes.wrap(response.content()));
      }
    }

    private void failedThere(PeerFrame.Status status, String text) {
      if (status == PeerFrame.Status.MISADDRESSED) {
        metStranger(text);
      } else {
        reply.completeExceptionally(new PeerException(text, true));
      }
    }

    /** To the caller that is a node which is down. */
    private void metStranger(String why) {
      identities.metStranger(address, why);
      fail(why, false);
    }

    @Override
    public void onException(Throwable failure) {
      fail(failure.getClass().getSimpleName() + ": " + failure.getMessage(), true);
    }

    @Override
    public Executor getExecutor() {
      // Forwarded requests are frequent, and their callers continue on their own threads.
      return kind == PeerMessageKind.FORWARD ? null : PeerProtocol.pool();
    }

    private void fail(String why, boolean maybeDelivered) {
      reply.completeExceptionally(new PeerException(address + ": " + why, maybeDelivered));
    }
  }
}
