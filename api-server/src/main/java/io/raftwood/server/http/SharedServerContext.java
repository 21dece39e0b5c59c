package io.raftwood.server.http;

import io.raftwood.bytes.Bytes;
import io.raftwood.server.http.access.AccessControl;
import io.raftwood.server.http.call.ApiExchange;
import io.raftwood.server.http.call.ByteBudget;
import io.raftwood.server.http.call.LongReads;
import io.raftwood.server.http.settings.HttpSettings;
import io.raftwood.server.http.settings.HttpsSettings;
import io.raftwood.server.http.slow.SlowLog;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.xnio.ChannelListener;
import org.xnio.IoUtils;
import org.xnio.StreamConnection;
import org.xnio.XnioIoThread;
import org.xnio.channels.AcceptingChannel;

/**
 * What the port of another protocol shares with HTTP: I/O threads, passwords, memory, the slow log.
 * A second set of I/O threads would make a small machine switch between them all the time.
 * Thread-safe.
 */
public final class SharedServerContext {
  private final HttpEndpoint endpoint;
  private final HttpContext edge;
  private final LongReads longReads;

  SharedServerContext(HttpEndpoint endpoint, HttpContext edge, LongReads longReads) {
    this.endpoint = endpoint;
    this.edge = edge;
    this.longReads = longReads;
  }

  /** A port that is open. */
  public static final class Port implements Closeable {
    private final AcceptingChannel<StreamConnection> acceptor;
    private final ConnectionGate gate;
    private final Optional<TlsLayer> tls;

    private Port(
        AcceptingChannel<StreamConnection> acceptor, ConnectionGate gate, Optional<TlsLayer> tls) {
      this.acceptor = acceptor;
      this.gate = gate;
      this.tls = tls;
    }

    /** Its number. */
    public int number() {
      return acceptor.getLocalAddress(InetSocketAddress.class).getPort();
    }

    /** Connections that are open now. */
    public int connections() {
      return gate.open();
    }

    /** Lets in no more connections; those that are open stay so. */
    @Override
    public void close() {
      IoUtils.safeClose(acceptor);
      tls.ifPresent(TlsLayer::stop);
    }
  }

  /**
   * Opens a port once HTTP has started. As many connections may be open there as on the port of
   * HTTP.
   *
   * @param inside gets each connection, on its I/O thread
   * @param refused is told the reason for each connection that is closed at once
   * @throws IOException when the address cannot be bound
   */
  public Port open(
      String host,
      int port,
      ChannelListener<? super StreamConnection> inside,
      Consumer<String> refused)
      throws IOException {
    ConnectionGate gate = gate(inside, refused);
    return opened(endpoint.listen(host, port, gate), gate, Optional.empty());
  }

  /**
   * As {@link #open}, for connections with TLS.
   *
   * @param plainAnswer what a client is told that does without
   */
  public Port openEncrypted(
      HttpsSettings settings,
      Bytes plainAnswer,
      ChannelListener<? super StreamConnection> inside,
      Consumer<String> refused)
      throws IOException {
    ConnectionGate gate = gate(inside, refused);
    TlsLayer tls = new TlsLayer(settings, edge.settings().timeouts().head(), plainAnswer);
    return opened(
        endpoint.listen(settings.host(), settings.port(), gate.over(tls)), gate, Optional.of(tls));
  }

  private ConnectionGate gate(
      ChannelListener<? super StreamConnection> inside, Consumer<String> refused) {
    return new ConnectionGate(edge.settings().limits(), inside, refused);
  }

  private static Port opened(
      AcceptingChannel<StreamConnection> acceptor, ConnectionGate gate, Optional<TlsLayer> tls) {
    acceptor.resumeAccepts();
    return new Port(acceptor, gate, tls);
  }

  /** Has {@code handler} serve {@code POST /redis}. */
  public void serveRedis(Consumer<ApiExchange> handler) {
    endpoint.serveRedis(handler);
  }

  /** Hands tasks to {@code thread}, many at once. */
  public Executor executor(XnioIoThread thread) {
    return endpoint.executor(thread);
  }

  /** Limits and time limits. */
  public HttpSettings settings() {
    return edge.settings();
  }

  /** Who may do what. */
  public AccessControl access() {
    return edge.access();
  }

  /** For what is held of requests and answers. */
  public ByteBudget budget() {
    return edge.budget();
  }

  /** For long answers that clients have not taken yet. */
  public ByteBudget answers() {
    return edge.answers();
  }

  /** Keeps what took long. */
  public SlowLog slow() {
    return edge.slow();
  }

  /** Threads for listings. */
  public LongReads longReads() {
    return longReads;
  }

  /** Whether the node is about to stop: who has his answers should go elsewhere. */
  public boolean isDraining() {
    return edge.draining().get();
  }
}
