package io.raftwood.raft.jraft.patch;

import com.alipay.remoting.rpc.HeartbeatAckCommand;
import com.alipay.remoting.rpc.RpcCommand;
import io.netty.channel.Channel;
import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Has a connection carry a full packet before its first message, and again every two seconds while
 * it is used. A link with a wrong MTU passes heartbeats and reports but no entries, and would keep
 * a useless leader in office. With padding it passes nothing, like any partition.
 *
 * <p>The padding is the reply to a ping that nobody has sent, which every build ignores. Used by
 * the connection's network thread only.
 */
final class Padding {
  static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** A jumbo frame. */
  private static final int BYTES_MAX = 9000;

  private static final AttributeKey<Padding> KEY = AttributeKey.valueOf("raftwood.padding");

  private final int bytes;
  private long dueNanos;

  private Padding(int bytes, long dueNanos) {
    this.bytes = bytes;
    this.dueNanos = dueNanos;
  }

  /** What has to precede the next message on {@code channel}. */
  static Optional<RpcCommand> due(Channel channel, long nowNanos) {
    Attribute<Padding> kept = channel.attr(KEY);
    if (kept.get() == null) {
      kept.set(new Padding(packetBytes(channel), nowNanos));
    }
    Padding padding = kept.get();
    if (nowNanos - padding.dueNanos < 0) {
      return Optional.empty();
    }
    padding.dueNanos = nowNanos + PERIOD_NANOS;
    HeartbeatAckCommand message = new HeartbeatAckCommand();
    message.setContent(new byte[padding.bytes]);
    return Optional.of(message);
  }

  static boolean is(Object message) {
    return message instanceof HeartbeatAckCommand reply && reply.getContentLength() > 0;
  }

  private static int packetBytes(Channel channel) {
    try {
      NetworkInterface link =
          channel.localAddress() instanceof InetSocketAddress local
              ? NetworkInterface.getByInetAddress(local.getAddress())
              : null;
      return link == null || link.getMTU() <= 0 ? BYTES_MAX : Math.min(BYTES_MAX, link.getMTU());
    } catch (SocketException e) {
      return BYTES_MAX;
    }
  }
}
