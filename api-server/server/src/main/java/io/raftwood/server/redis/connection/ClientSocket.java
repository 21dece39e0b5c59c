package io.raftwood.server.redis.connection;

import io.raftwood.server.client.port.ConnectionGate.RawSocket;
import io.raftwood.server.redis.command.Statistics;
import io.raftwood.server.redis.resp.ReplyWriter;
import io.raftwood.tls.TlsIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.xnio.IoUtils;
import org.xnio.StreamConnection;
import org.xnio.XnioIoThread;
import org.xnio.conduits.ConduitStreamSinkChannel;
import org.xnio.ssl.SslConnection;

/**
 * A client's socket, plain or encrypted, whose two directions end separately: what a client has
 * sent stays readable after it has left. Confined to its I/O thread, except for {@link #close}.
 */
public final class ClientSocket {
  static final int INPUT_BYTES = 64 << 10;

  private static final ThreadLocal<ByteBuffer> INPUT =
      ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(INPUT_BYTES));

  private final StreamConnection connection;
  private final RawSocket raw;
  private final Statistics statistics;
  private final Optional<TlsIdentity> identity;
  private boolean inputEnded;
  private boolean abandoned;
  private boolean paused;

  /** Whether TLS has closed the socket because the client has left. */
  private boolean hungUp;

  private volatile boolean closed;

  public ClientSocket(
      StreamConnection connection,
      RawSocket raw,
      Statistics statistics,
      Optional<TlsIdentity> identity) {
    this.identity = identity;
    this.connection = connection;
    this.raw = raw;
    this.statistics = statistics;
  }

  /** Starts to read. {@code onClose} may run on any thread. */
  void start(Runnable onReadable, Runnable onWritable, Runnable onClose) {
    raw.onFailedWrite().accept(() -> abandoned = true);
    connection.setCloseListener(channel -> onClose.run());
    connection.getSourceChannel().getReadSetter().set(channel -> onReadable.run());
    connection.getSinkChannel().getWriteSetter().set(channel -> onWritable.run());
    resumeReads();
  }

  RawSocket raw() {
    return raw;
  }

  XnioIoThread thread() {
    return connection.getIoThread();
  }

  /** Reads once, at most {@code most} bytes, which are valid until this thread's next read. */
  ByteBuffer read(int most) {
    ByteBuffer input = INPUT.get().clear().limit(Math.min(most, INPUT_BYTES));
    try {
      inputEnded = connection.getSourceChannel().read(input) < 0;
      if (inputEnded && !connection.isOpen()) {
        abandon();
      }
    } catch (SSLException e) {
      // Such as a certificate that is not trusted.
      close();
      input.clear();
    } catch (IOException e) {
      inputEnded = true;
      abandon();
    }
    statistics.received(input.position());
    return input.flip();
  }

  /** Sends as much as the socket takes; returns whether that was all. */
  boolean write(ReplyWriter replies) {
    ConduitStreamSinkChannel sink = connection.getSinkChannel();
    long before = replies.length();
    boolean taken = true;
    try {
      taken = abandoned || replies.writeTo(sink) && sink.flush();
    } catch (IOException e) {
      abandon();
    }
    if (abandoned) {
      replies.clear();
      taken = true;
    } else if (replies.length() < before) {
      statistics.sent(before - replies.length());
    }
    if (!taken) {
      sink.resumeWrites();
    } else if (sink.isWriteResumed()) {
      sink.suspendWrites();
    }
    return taken;
  }

  private void abandon() {
    abandoned = true;
    hungUp = !connection.isOpen();
    inputEnded |= hungUp;
  }

  /**
   * TLS follows a client's certificate only while its socket is open; this does until the close.
   */
  void onDistrust(Runnable close) {
    if (identity.isEmpty() || !(connection instanceof SslConnection tls)) {
      return;
    }
    try {
      Certificate[] chain = tls.getSslSession().getPeerCertificates();
      identity.get().connections().follow(chain, true, () -> !closed, why -> close.run());
    } catch (SSLPeerUnverifiedException e) {
      // A client without a certificate.
    } catch (CertificateException e) {
      close.run();
    }
  }

  void shutdownWrites() {
    try {
      connection.getSinkChannel().shutdownWrites();
      connection.getSinkChannel().flush();
    } catch (IOException e) {
      close();
    }
  }

  void resumeReads() {
    paused = false;
    connection.getSourceChannel().resumeReads();
  }

  /** Suspends reads until a task that the caller has queued reads on. */
  void deferReads() {
    paused = false;
    connection.getSourceChannel().suspendReads();
  }

  void pauseReads() {
    deferReads();
    paused = true;
  }

  boolean isPaused() {
    return paused;
  }

  /** Whether replies wait for the client to read. */
  boolean isCongested() {
    return connection.getSinkChannel().isWriteResumed();
  }

  /** Whether all that the client will ever send has been read. */
  boolean hasInputEnded() {
    return inputEnded;
  }

  /** Whether the client has left, so that replies are dropped. */
  boolean isAbandoned() {
    return abandoned;
  }

  /** Whether this node has closed the socket for a reason of its own. */
  boolean isClosed() {
    return closed || !hungUp && !connection.isOpen();
  }

  void close() {
    closed = true;
    IoUtils.safeClose(connection);
  }
}
