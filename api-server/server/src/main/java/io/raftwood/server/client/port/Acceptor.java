package io.raftwood.server.client.port;

import java.io.IOException;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xnio.ChannelListener;
import org.xnio.ChannelListeners;
import org.xnio.IoUtils;
import org.xnio.Options;
import org.xnio.StreamConnection;
import org.xnio.channels.AcceptingChannel;

/**
 * Takes the sockets of one port from XNIO, and counts those that stay open. XNIO accepts on a
 * thread of its own, and while the I/O threads are busy it would use up all descriptors before any
 * limit is checked. So its water marks stay a little above that count, and further clients wait in
 * the kernel's backlog. Thread-safe.
 */
final class Acceptor implements ChannelListener<AcceptingChannel<StreamConnection>> {
  /** About so many sockets may wait for an I/O thread. */
  static final int WAITING = 32;

  /** Moving the marks wakes XNIO's thread, so they follow in steps. */
  private static final int STEP = 8;

  private static final Logger LOG = LoggerFactory.getLogger(Acceptor.class);

  private final ChannelListener<StreamConnection> gate;
  private final FileDescriptors descriptors;
  private int open;
  private int marked;

  Acceptor(ChannelListener<StreamConnection> gate, FileDescriptors descriptors) {
    this.gate = gate;
    this.descriptors = descriptors;
  }

  /** XNIO's own adapter logs an error for each wake-up that comes after a port was closed. */
  @Override
  public void handleEvent(AcceptingChannel<StreamConnection> port) {
    try {
      StreamConnection socket = port.accept();
      if (socket != null) {
        admit(port, socket);
      }
    } catch (IOException e) {
      report(port, e);
    }
  }

  private void admit(AcceptingChannel<StreamConnection> port, StreamConnection socket) {
    KeepAlive.enable(socket);
    // This listener comes first, so that no failure of another can skip it.
    socket.setCloseListener(closed -> count(port, -1));
    if (!ChannelListeners.invokeChannelListener(socket, gate)) {
      IoUtils.safeClose(socket);
    }
    count(port, 1);
  }

  private synchronized void count(AcceptingChannel<StreamConnection> port, int change) {
    descriptors.add(change);
    open += change;
    if (Math.abs(open - marked) >= STEP && port.isOpen()) {
      // Each mark takes the other one along when it passes it.
      var mark = open > marked ? Options.CONNECTION_LOW_WATER : Options.CONNECTION_HIGH_WATER;
      marked = open;
      try {
        port.setOption(mark, marked + WAITING);
      } catch (IOException | RejectedExecutionException e) {
        report(port, e);
      }
    }
  }

  private static void report(AcceptingChannel<StreamConnection> port, Exception failure) {
    if (port.isOpen() && !port.getWorker().isShutdown()) {
      LOG.error("cannot accept a connection on {}", port.getLocalAddress(), failure);
    }
  }
}
