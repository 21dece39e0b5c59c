package io.raftwood.raft.jraft.patch;

import io.netty.channel.Channel;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Closes a connection whose host name has moved to another address: Bolt 1.6.12 keeps it while
 * anything replies there, and among containers that may be another node.
 */
final class MovedPeers {
  static final long CHECK_SECONDS = 2;

  private MovedPeers() {}

  /**
   * Checks {@code channel}, which leads to {@code connected}, until it is closed.
   *
   * @param addresses of its host name; must not block
   */
  static void watch(Channel channel, InetAddress connected, Supplier<List<InetAddress>> addresses) {
    Runnable check =
        () -> {
          if (!addresses.get().contains(connected)) {
            channel.close();
          } else if (channel.isOpen()) {
            watch(channel, connected, addresses);
          }
        };
    channel.eventLoop().schedule(check, CHECK_SECONDS, TimeUnit.SECONDS);
  }
}
