package io.raftwood.peer.tls;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.raftwood.peer.NodeAddress;
import java.io.IOException;
import java.util.Optional;

/**
 * The connecting side of the peer handshake. It sends its verdict only after the other side's,
 * which has checked this node's certificate by then: so a refusal is received, and is certain.
 */
final class OutboundHandshake extends PeerHandshake {
  private Optional<NodeAddress> dialed = Optional.empty();
  private Optional<ChannelPromise> connected = Optional.empty();
  private PeerVerdict own = PeerVerdict.WELCOME;

  OutboundHandshake(PeerTls tls) {
    super(tls);
  }

  /** This node connects to {@code address}, and {@code promise} waits for the end of it. */
  void dial(NodeAddress address, ChannelPromise promise) {
    dialed = Optional.of(address);
    connected = Optional.of(promise);
  }

  @Override
  void shaken(ChannelHandlerContext context, PeerVerdict verdict) {
    own = verdict;
  }

  @Override
  void told(ChannelHandlerContext context, PeerVerdict verdict) {
    if (!verdict.welcome()) {
      if (own.welcome()) {
        tls.rejected(verdict.objection());
      }
      // A peer that is not trusted here cannot tell this node that it was removed.
      refusedThere(context, own.welcome() ? verdict : PeerVerdict.refusal(verdict.objection()));
      return;
    }
    say(context, own);
    if (own.welcome()) {
      welcome(context);
      connected.ifPresent(ChannelPromise::trySuccess);
    }
  }

  @Override
  Optional<NodeAddress> dialed() {
    return dialed;
  }

  @Override
  void failed(IOException why) {
    connected.ifPresent(promise -> promise.tryFailure(why));
  }
}
