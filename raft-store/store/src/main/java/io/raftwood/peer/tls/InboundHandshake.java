package io.raftwood.peer.tls;

import io.netty.channel.ChannelHandlerContext;
import io.raftwood.peer.NodeAddress;
import java.io.IOException;
import java.util.Optional;

/** The accepting side of the peer handshake; it sends its verdict first. */
final class InboundHandshake extends PeerHandshake {
  InboundHandshake(PeerTls tls) {
    super(tls);
  }

  @Override
  void shaken(ChannelHandlerContext context, PeerVerdict verdict) {
    say(context, verdict);
  }

  @Override
  void told(ChannelHandlerContext context, PeerVerdict verdict) {
    if (verdict.welcome()) {
      tls.strangers().proved(context.channel());
      welcome(context);
    } else {
      refusedThere(context, verdict);
    }
  }

  @Override
  Optional<NodeAddress> dialed() {
    return Optional.empty();
  }

  @Override
  void failed(IOException why) {
    // Nobody here waits for the connection.
  }
}
