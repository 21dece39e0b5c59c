package io.raftwood.raft.jraft.patch;

import io.netty.channel.Channel;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Closes a connection whose host name has moved to another address: Bolt 1.6.12 keeps it while
 * anything replies there, and among containers that may be another node.
 */
final class MovedPeers {
  static final long CHECK_SECONDS = 5;

  private MovedPeers() {}

  /** The addresses of {@code host}; none if it cannot be resolved now. Blocks. */
  static List<InetAddress> resolve(String host) {
    try {
      return List.of(InetAddress.getAllByName(host));
    } catch (UnknownHostException e) {
      return List.of();
    }
  }

  /**
   * Checks {@code channel}, which leads to {@code connected}, until it is closed. An outage of DNS
   * closes nothing.
   *
   * @param lookups where {@code addresses} may block
   */
  static void watch(
      Channel channel,
      InetAddress connected,
      Supplier<List<InetAddress>> addresses,
      Executor lookups) {
    Runnable check =
        () -> {
          List<InetAddress> now = addresses.get();
          if (!now.isEmpty() && !now.contains(connected)) {
            channel.close();
          } else if (channel.isOpen()) {
            watch(channel, connected, addresses, lookups);
          }
        };
    channel.eventLoop().schedule(() -> lookups.execute(check), CHECK_SECONDS, TimeUnit.SECONDS);
  }
}
