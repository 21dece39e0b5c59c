package io.raftwood.server.client.access;

import io.raftwood.bytes.Bytes;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;

/** The key of per-client limits: an IPv4 address or an IPv6 /64 prefix. */
public final class ClientNetwork {
  /** An IPv6 client can use any of the 2^64 addresses with the same prefix. */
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
