package io.raftwood.server.client.port;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import jdk.net.ExtendedSocketOptions;
import org.xnio.StreamConnection;

/**
 * TCP keepalive with Redis' default times: a client whose host has vanished is closed after ten
 * minutes, and firewalls do not forget an idle connection.
 */
final class KeepAlive {
  private static final int IDLE_SECONDS = 300;
  private static final int PROBES = 3;

  /** XNIO has no option for the times, and the system's default is two hours. */
  private static final Method CHANNEL = channelGetter();

  private KeepAlive() {}

  private static Method channelGetter() {
    try {
      Method getter =
          Class.forName("org.xnio.nio.NioSocketStreamConnection").getDeclaredMethod("getChannel");
      getter.setAccessible(true);
      return getter;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this version of XNIO hides its sockets elsewhere", e);
    }
  }

  /** The socket of a {@code connection} that a port has accepted. */
  static SocketChannel socketOf(StreamConnection connection) {
    try {
      return (SocketChannel) CHANNEL.invoke(connection);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  static void enable(StreamConnection connection) {
    SocketChannel socket = socketOf(connection);
    try {
      if (socket.supportedOptions().contains(ExtendedSocketOptions.TCP_KEEPIDLE)) {
        socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, IDLE_SECONDS);
        socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, IDLE_SECONDS / PROBES);
        socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, PROBES);
      }
      socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
    } catch (IOException e) {
      // The client has left already, as the first read will show.
    }
  }
}
