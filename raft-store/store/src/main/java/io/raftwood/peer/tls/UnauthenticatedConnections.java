package io.raftwood.peer.tls;

import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The connections that have not authenticated yet. They are limited per address, so that a host
 * that opens many cannot lock nodes out. Thread-safe.
 */
final class UnauthenticatedConnections {
  /** A node opens about ten at once, and several may share an address. */
  static final int FROM_ONE_ADDRESS = 64;

  private final Map<String, Set<Channel>> connections = new HashMap<>();

  /** Whether {@code channel} may stay. It counts until it has proved who it is, or is closed. */
  boolean admit(Channel channel) {
    String host = PeerTls.host((InetSocketAddress) channel.remoteAddress());
    synchronized (this) {
      Set<Channel> others = connections.computeIfAbsent(host, any -> new HashSet<>());
      if (others.size() >= FROM_ONE_ADDRESS) {
        return false;
      }
      others.add(channel);
    }
    channel.closeFuture().addListener(closed -> forget(host, channel));
    return true;
  }

  /** It is known who is at the other end of {@code channel}. */
  void proved(Channel channel) {
    forget(PeerTls.host((InetSocketAddress) channel.remoteAddress()), channel);
  }

  private synchronized void forget(String host, Channel channel) {
    Set<Channel> others = connections.getOrDefault(host, Set.of());
    if (others.contains(channel)) {
      others.remove(channel);
      if (others.isEmpty()) {
        connections.remove(host);
      }
    }
  }
}
