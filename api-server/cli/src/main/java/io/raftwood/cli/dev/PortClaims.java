package io.raftwood.cli.dev;

import io.raftwood.server.config.Endpoint;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps other {@code dev} commands from choosing a TCP port in the seconds until a node binds it.
 * The lock is the UDP port of the same number: unlike a lock file, it has the scope of the port,
 * whatever the user or directory, and leaves nothing behind.
 */
final class PortClaims {
  private final List<DatagramSocket> locks = new ArrayList<>();

  /** Claims {@code port} until {@link #release}; false if it is claimed or in use. */
  boolean tryClaim(Endpoint port) {
    try {
      locks.add(new DatagramSocket(new InetSocketAddress(port.host(), port.port())));
    } catch (BindException e) {
      return false;
    } catch (SocketException e) {
      // Where UDP is not available, a single cluster must still get its ports.
    }
    return DevProcesses.isFree(port);
  }

  void release() {
    locks.forEach(DatagramSocket::close);
    locks.clear();
  }
}
