package io.raftwood.server.client.port;

import io.raftwood.bytes.Bytes;
import io.raftwood.server.client.access.ClientNetwork;
import io.raftwood.server.client.settings.HttpLimits;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.xnio.ChannelListener;
import org.xnio.IoUtils;
import org.xnio.StreamConnection;
import org.xnio.conduits.ConduitStreamSourceChannel;
import org.xnio.conduits.ReadReadyHandler;

/**
 * The connection limiter, in total and per client. It closes excess connections at once, so that
 * open ones keep working and the store has enough file descriptors. Thread-safe.
 */
public final class ConnectionGate {
  /**
   * An address with so few connections to a port may overdraw the descriptors, so that probes and
   * operators get in while an application hoards them.
   */
  private static final int FEW_CONNECTIONS = 8;

  private static final int OVERDRAFT = 64;

  private final HttpLimits limits;
  private final Protocol inside;
  private final Consumer<String> refused;
  private final Bytes refusal;
  private final AtomicInteger open = new AtomicInteger();
  private final Map<Bytes, Integer> ofClients = new ConcurrentHashMap<>();

  /** Serves the connections that are admitted. */
  @FunctionalInterface
  public interface Protocol {
    /**
     * Takes over {@code connection}. Once a read has drained its socket, it seems empty until the
     * selector has seen more input, or it is given an extra turn.
     */
    void open(StreamConnection connection, RawSocket raw);
  }

  /**
   * Controls of the socket below TLS.
   *
   * @param fairTurn allows one read for which the selector has not asked, unless much was read so
   * @param forcedTurn allows one in any case, for a caller that bounds its reads itself
   * @param onFailedWrite takes a listener; then a failed write leaves the input readable
   */
  public record RawSocket(
      Runnable fairTurn, Runnable forcedTurn, Consumer<Runnable> onFailedWrite) {}

  /**
   * Hands connections to {@code inside} while there are fewer than {@code limits} say.
   *
   * @param refused receives the reason for each connection that is closed at once
   */
  public ConnectionGate(HttpLimits limits, Protocol inside, Consumer<String> refused) {
    this(limits, inside, refused, Bytes.EMPTY);
  }

  /** Like the other constructor; a plain connection is sent {@code refusal} before it is closed. */
  public ConnectionGate(
      HttpLimits limits, Protocol inside, Consumer<String> refused, Bytes refusal) {
    this.refusal = refusal;
    this.limits = limits;
    this.inside = inside;
    this.refused = refused;
  }

  /** Connections open now. */
  public int open() {
    return open.get();
  }

  /** The listener for plain sockets. */
  ChannelListener<StreamConnection> plain(FileDescriptors descriptors) {
    return socket -> admit(socket, UnaryOperator.identity(), refusal, descriptors);
  }

  /**
   * The listener for sockets that {@code tls} wraps; they count toward the same limits. One that is
   * refused gets no handshake, which would cost more than serving it.
   */
  ChannelListener<StreamConnection> over(TlsLayer tls, FileDescriptors descriptors) {
    return socket -> admit(socket, tls::over, Bytes.EMPTY, descriptors);
  }

  private void admit(
      StreamConnection socket,
      UnaryOperator<StreamConnection> layer,
      Bytes reply,
      FileDescriptors descriptors) {
    Bytes client = ClientNetwork.of(socket.getPeerAddress(InetSocketAddress.class));
    Optional<String> full = count(client, descriptors);
    if (full.isPresent()) {
      leave(client);
      refused.accept(full.get());
      refuse(socket, reply);
      return;
    }
    // XNIO adds each listener to those before it, and skips the rest when one fails.
    socket.setCloseListener(closed -> leave(client));
    try {
      enter(socket, layer);
    } catch (RuntimeException e) {
      // For example, the client disconnected before TLS could look up its address.
      IoUtils.safeClose(socket);
    }
  }

  private static void refuse(StreamConnection socket, Bytes reply) {
    try (socket) {
      if (!reply.isEmpty()) {
        socket.getSinkChannel().write(ByteBuffer.wrap(reply.unsafeArray()));
      }
    } catch (IOException e) {
      // The client has left already.
    }
  }

  private void enter(StreamConnection socket, UnaryOperator<StreamConnection> layer) {
    ConduitStreamSourceChannel raw = socket.getSourceChannel();
    FairReadsConduit turns = new FairReadsConduit(raw.getConduit());
    raw.setConduit(
        new LazySuspendConduit(turns, new ReadReadyHandler.ChannelListenerHandler<>(raw)));
    FailedWritesConduit writes = new FailedWritesConduit(socket.getSinkChannel().getConduit());
    socket.getSinkChannel().setConduit(writes);
    StreamConnection connection = layer.apply(socket);
    inside.open(
        connection, new RawSocket(turns::grantExtraTurn, turns::forceTurn, writes::divertTo));
    socket.setCloseListener(closed -> IoUtils.safeClose(connection));
    if (!socket.isOpen()) {
      IoUtils.safeClose(connection);
    }
  }

  /** Counts a connection; says which limit it is beyond, if it is. */
  private Optional<String> count(Bytes client, FileDescriptors descriptors) {
    int ofClient = ofClients.merge(client, 1, Integer::sum);
    if (open.incrementAndGet() > limits.connectionsMax()) {
      return Optional.of("connections");
    }
    if (ofClient > limits.connectionsPerAddress()) {
      return Optional.of("address");
    }
    long left = descriptors.left() + (ofClient <= FEW_CONNECTIONS ? OVERDRAFT : 0);
    return left > 0 ? Optional.empty() : Optional.of("descriptors");
  }

  private void leave(Bytes client) {
    open.decrementAndGet();
    ofClients.computeIfPresent(client, (same, count) -> count == 1 ? null : count - 1);
  }
}
