package io.raftwood.server.client.port;

import io.raftwood.bytes.Bytes;
import io.raftwood.server.client.settings.HttpSettings;
import io.raftwood.server.client.settings.HttpsSettings;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.xnio.ChannelListener;
import org.xnio.IoUtils;
import org.xnio.OptionMap;
import org.xnio.Options;
import org.xnio.StreamConnection;
import org.xnio.Xnio;
import org.xnio.XnioIoThread;
import org.xnio.XnioWorker;
import org.xnio.channels.AcceptingChannel;

/**
 * The listening ports of all client protocols, and the I/O threads that they share. A second set of
 * I/O threads would make a small machine switch between them all the time. Thread-safe once it has
 * started.
 */
public final class ClientPorts {
  private static final int BACKLOG = 1024;

  private final HttpSettings settings;
  private final FileDescriptors descriptors;
  private final Map<XnioIoThread, Executor> executors = new ConcurrentHashMap<>();
  private final Map<XnioIoThread, Executor> rounds = new ConcurrentHashMap<>();
  private XnioWorker worker;
  private InputBarrier barrier;

  /** An open port. */
  public record Port(AcceptingChannel<StreamConnection> acceptor, Optional<TlsLayer> tls)
      implements Closeable {
    public int number() {
      return acceptor.getLocalAddress(InetSocketAddress.class).getPort();
    }

    /** Stops accepting; established connections stay open. */
    @Override
    public void close() {
      IoUtils.safeClose(acceptor);
      tls.ifPresent(TlsLayer::stop);
    }
  }

  /** Starts no thread yet. */
  public ClientPorts(HttpSettings settings) {
    this(settings, FileDescriptors.ofProcess());
  }

  ClientPorts(HttpSettings settings, FileDescriptors descriptors) {
    this.settings = settings;
    this.descriptors = descriptors;
  }

  /** Starts the I/O threads. */
  public void start() throws IOException {
    worker =
        Xnio.getInstance()
            .createWorker(
                OptionMap.builder()
                    .set(Options.WORKER_NAME, "http")
                    .set(Options.WORKER_IO_THREADS, settings.ioThreads())
                    .set(Options.WORKER_TASK_CORE_THREADS, 1)
                    .set(Options.WORKER_TASK_MAX_THREADS, 1)
                    .getMap());
    for (int i = 0; i < worker.getIoThreadCount(); i++) {
      XnioIoThread thread = worker.getIoThread(i);
      rounds.put(thread, new SelectorRound(thread, executor(thread)));
    }
    barrier = new InputBarrier(worker, rounds.values());
  }

  /** Opens a port whose connections go through {@code gate}. */
  public Port open(String host, int port, ConnectionGate gate) throws IOException {
    return new Port(listen(host, port, gate.plain(descriptors)), Optional.empty());
  }

  /** Opens a TLS port. A client that sends plaintext gets {@code plainReply}. */
  public Port openEncrypted(HttpsSettings port, Bytes plainReply, ConnectionGate gate)
      throws IOException {
    TlsLayer tls = new TlsLayer(port, settings.timeouts().head(), plainReply);
    return new Port(
        listen(port.host(), port.port(), gate.over(tls, descriptors)), Optional.of(tls));
  }

  private AcceptingChannel<StreamConnection> listen(
      String host, int port, ChannelListener<StreamConnection> opened) throws IOException {
    try {
      var acceptor =
          worker.createStreamConnectionServer(
              new InetSocketAddress(host, port),
              new Acceptor(opened, descriptors),
              OptionMap.builder()
                  .set(Options.TCP_NODELAY, true)
                  .set(Options.REUSE_ADDRESSES, true)
                  .set(Options.BACKLOG, BACKLOG)
                  .set(Options.CONNECTION_LOW_WATER, Acceptor.WAITING)
                  .set(Options.CONNECTION_HIGH_WATER, Acceptor.WAITING)
                  .getMap());
      acceptor.resumeAccepts();
      return acceptor;
    } catch (IOException e) {
      throw new IOException("cannot listen on " + host + ":" + port + ": " + e.getMessage(), e);
    }
  }

  /** Runs tasks on {@code thread}, in bursts. */
  public Executor executor(XnioIoThread thread) {
    return executors.computeIfAbsent(thread, IoThreadExecutor::new);
  }

  /** Runs tasks on {@code thread} once it has served the sockets that are ready. */
  public Executor afterRound(XnioIoThread thread) {
    return rounds.get(thread);
  }

  /** Completes when all I/O threads have served the sockets that are ready now. */
  public CompletableFuture<Void> afterAllRounds() {
    return barrier.pass();
  }

  /** Closes all connections and ends the threads. */
  public void stop() {
    worker.shutdownNow();
  }

  /** Blocks until the threads have ended after {@link #stop}. */
  public void awaitStopped() throws InterruptedException {
    worker.awaitTermination();
  }
}
