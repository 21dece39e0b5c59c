package io.raftwood.server.client.access;

import io.raftwood.bytes.Bytes;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;

/** Whom limits for each client count as one. */
public final class ClientNetwork {
  /** Whoever has an IPv6 address can take any of 2^64 that begin with the same bytes. */
  private static final int BYTES_MAX = 8;

  private ClientNetwork() {}

  /** The client at {@code peer}, which is null if the connection has been closed meanwhile. */
  public static Bytes of(InetSocketAddress peer) {
    return peer == null ? Bytes.EMPTY : of(peer.getAddress());
  }

  /** The client at {@code address}. */
  public static Bytes of(InetAddress address) {
    byte[] bytes = address.getAddress();
    return Bytes.wrap(Arrays.copyOf(bytes, Math.min(bytes.length, BYTES_MAX)));
  }
}
