package io.raftwood.peer.tls;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.raftwood.peer.NodeAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;

/**
 * Delays the completion of a connect until the peer handshake is done. Nothing is sent before, so a
 * request that could not be sent has certainly not arrived.
 */
final class HandshakeConnect extends ChannelOutboundHandlerAdapter {
  /** A frozen node accepts connections but sends nothing. */
  private static final int GREETING_SECONDS = 5;

  private final OutboundHandshake greeting;

  HandshakeConnect(OutboundHandshake greeting) {
    this.greeting = greeting;
  }

  @Override
  public void connect(
      ChannelHandlerContext context,
      SocketAddress remote,
      SocketAddress local,
      ChannelPromise promise) {
    InetSocketAddress to = (InetSocketAddress) remote;
    greeting.dial(new NodeAddress(to.getHostString(), to.getPort()), promise);
    ChannelPromise reached = context.newPromise();
    reached.addListener(done -> {
      if (done.isSuccess()) {
        greeting.begin(context, GREETING_SECONDS);
      } else {
        promise.tryFailure(done.cause());
      }
    });
    context.connect(remote, local, reached);
  }
}
