package io.raftwood.bench.torture.network;

import java.net.InetSocketAddress;

/**
 * Where a node listens.
 *
 * @param host an IPv4 address
 * @param httpPort of the HTTP API
 * @param raftPort of Raft
 * @param redisPort for Redis clients
 */
public record NodePorts(String host, int httpPort, int raftPort, int redisPort) {
  public InetSocketAddress http() {
    return new InetSocketAddress(host, httpPort);
  }

  public InetSocketAddress redis() {
    return new InetSocketAddress(host, redisPort);
  }

  /** {@code host:port} of the HTTP API. */
  public String httpText() {
    return host + ":" + httpPort;
  }
}
