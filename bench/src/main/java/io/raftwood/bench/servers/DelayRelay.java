package io.raftwood.bench.servers;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A TCP relay to a port of loopback that delays all bytes by the same time, in both directions. It
 * reads on while earlier bytes wait, so the delay does not limit the bandwidth.
 */
final class DelayRelay implements AutoCloseable {
  private static final int CHUNK_BYTES = 256 << 10;

  private final ServerSocket listener;
  private final int target;
  private final long delayNanos;

  /** Listens on a free port. */
  DelayRelay(int target, Duration delay) throws IOException {
    this.listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    this.target = target;
    this.delayNanos = delay.toNanos();
    daemon(this::accept).start();
  }

  int port() {
    return listener.getLocalPort();
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        connect(listener.accept());
      } catch (IOException e) {
        // The relay was closed, or the target does not listen yet: its peers try again.
      }
    }
  }

  private void connect(Socket caller) throws IOException {
    try {
      Socket callee = new Socket(listener.getInetAddress(), target);
      daemon(() -> forward(caller, callee)).start();
      daemon(() -> forward(callee, caller)).start();
    } catch (IOException e) {
      caller.close();
      throw e;
    }
  }

  /** Closes {@code to} after the last byte, which ends the opposite direction too. */
  private void forward(Socket from, Socket to) {
    // With one thread and one delay, tasks run in the order of their submission.
    ScheduledExecutorService line = Executors.newSingleThreadScheduledExecutor(DelayRelay::daemon);
    try {
      to.setTcpNoDelay(true);
      InputStream input = from.getInputStream();
      byte[] buffer = new byte[CHUNK_BYTES];
      for (int count = input.read(buffer); count >= 0; count = input.read(buffer)) {
        byte[] chunk = Arrays.copyOf(buffer, count);
        delay(line, () -> to.getOutputStream().write(chunk));
      }
    } catch (IOException e) {
      // A reset is passed on as a close.
    } finally {
      delay(line, to::close);
      line.shutdown();
    }
  }

  /** What arrives at the far end. A failure is ignored: that socket's reader notices it too. */
  private interface Delivery {
    void run() throws IOException;
  }

  private void delay(ScheduledExecutorService line, Delivery delivery) {
    var unused =
        line.schedule(
            () -> {
              delivery.run();
              return null;
            },
            delayNanos,
            TimeUnit.NANOSECONDS);
  }

  private static Thread daemon(Runnable task) {
    Thread thread = new Thread(task, "delay-relay");
    thread.setDaemon(true);
    return thread;
  }

  /** Stops listening. A connection lasts until one of its ends closes it. */
  @Override
  public void close() throws IOException {
    listener.close();
  }
}
