package io.raftwood.peer.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

/** Detects TLS by a connection's first byte, and rejects a plain one if TLS is required. */
final class PlainOrTls extends ChannelInboundHandlerAdapter {
  private static final int GREETING_SECONDS = 8;

  /** The first byte of a TLS connection. */
  private static final int HANDSHAKE = 22;

  /** The alert "protocol version", which {@code TlsRecords} on a plain node explains. */
  private static final byte[] TLS_WANTED = {21, 3, 3, 0, 2, 2, 70};

  private final PeerTls tls;

  PlainOrTls(PeerTls tls) {
    this.tls = tls;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    if (!tls.pass().takesPlain()) {
      if (!tls.strangers().admit(context.channel())) {
        turnAway(context);
        return;
      }
      Runnable late =
          () -> {
            if (!context.isRemoved()) {
              context.close();
            }
          };
      context.executor().schedule(late, GREETING_SECONDS, TimeUnit.SECONDS);
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    if (!bytes.isReadable()) {
      ReferenceCountUtil.release(message);
    } else if (bytes.getUnsignedByte(bytes.readerIndex()) == HANDSHAKE) {
      InboundHandshake greeting = new InboundHandshake(tls);
      context.pipeline().addAfter(context.name(), greeting.getClass().getName(), greeting);
      greeting.begin(context.pipeline().context(greeting), GREETING_SECONDS);
      context.pipeline().addAfter(context.name(), "tls", tls.newHandler(false));
      goOn(context, message);
    } else if (tls.pass().takesPlain()) {
      goOn(context, message);
    } else {
      ReferenceCountUtil.release(message);
      refuse(context);
    }
  }

  private void goOn(ChannelHandlerContext context, Object message) {
    context.fireChannelRead(message);
    context.pipeline().remove(this);
  }

  private void turnAway(ChannelHandlerContext context) {
    String host = PeerTls.host((InetSocketAddress) context.channel().remoteAddress());
    tls.refusals()
        .tell(
            host,
            "refused "
                + host
                + ": "
                + UnauthenticatedConnections.FROM_ONE_ADDRESS
                + " connections from there have not authenticated yet");
    context.close();
  }

  private void refuse(ChannelHandlerContext context) {
    String host = PeerTls.host((InetSocketAddress) context.channel().remoteAddress());
    tls.refusals()
        .tell(
            host,
            "refused " + host + ": it does not use TLS, and tls.between-nodes is require here");
    context
        .writeAndFlush(Unpooled.wrappedBuffer(TLS_WANTED))
        .addListener(ChannelFutureListener.CLOSE);
  }
}
