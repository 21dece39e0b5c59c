package io.raftwood.peer.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.concurrent.ScheduledFuture;
import io.raftwood.peer.NodeAddress;
import io.raftwood.tls.CertificateNames;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSession;

/**
 * The handler that follows TLS on a new connection. It passes nothing on until each side has
 * accepted the other as the expected node, and then removes itself.
 */
abstract class PeerHandshake extends ByteToMessageDecoder {
  private static final String SILENT = "it did not authenticate in time";

  final PeerTls tls;
  private Optional<ScheduledFuture<?>> patience = Optional.empty();
  private Optional<X509Certificate> certificate = Optional.empty();
  private boolean over;

  PeerHandshake(PeerTls tls) {
    this.tls = tls;
  }

  /** Called when TLS is established, with this node's {@code verdict} on the other side. */
  abstract void shaken(ChannelHandlerContext context, PeerVerdict verdict);

  /** Called with the other side's verdict on this node. */
  abstract void told(ChannelHandlerContext context, PeerVerdict verdict);

  /** Where this node has connected to, if it has. */
  abstract Optional<NodeAddress> dialed();

  /** There will be no connection. */
  abstract void failed(IOException why);

  /** Gives up after {@code seconds} from now. */
  final void begin(ChannelHandlerContext context, long seconds) {
    patience =
        Optional.of(
            context
                .executor()
                .schedule(
                    () -> {
                      refuse(context, SILENT);
                      context.close();
                    },
                    seconds,
                    TimeUnit.SECONDS));
  }

  @Override
  public final void userEventTriggered(ChannelHandlerContext context, Object event)
      throws Exception {
    if (!(event instanceof SslHandshakeCompletionEvent end)) {
      super.userEventTriggered(context, event);
    } else if (!end.isSuccess()) {
      // The other side is yet to be sent the alert: TLS closes the connection itself.
      refuse(context, reason(context, end.cause()));
    } else if (!over) {
      Certificate[] chain = session(context).getPeerCertificates();
      certificate = Optional.of((X509Certificate) chain[0]);
      shaken(context, judge(context.channel(), chain));
    }
  }

  private PeerVerdict judge(Channel channel, Certificate[] chain) {
    try {
      tls.connections()
          .follow(chain, dialed().isEmpty(), channel::isOpen, why -> distrust(channel, why));
    } catch (CertificateException e) {
      return PeerVerdict.refusal(HandshakeErrors.of(e));
    }
    return tls.judge((X509Certificate) chain[0], dialed());
  }

  private void distrust(Channel channel, CertificateException why) {
    BoundPeer.of(channel).ifPresent(peer -> peer.refuse(HandshakeErrors.of(why)));
    channel.close();
  }

  private static SSLSession session(ChannelHandlerContext context) {
    return context.pipeline().get(SslHandler.class).engine().getSession();
  }

  private static String reason(ChannelHandlerContext context, Throwable failure) {
    String reason = HandshakeErrors.of(failure);
    Certificate[] own = session(context).getLocalCertificates();
    return reason.equals(HandshakeErrors.OWN_CERTIFICATE) && own != null
        ? reason + HandshakeErrors.ofOwn(own)
        : reason;
  }

  @Override
  protected final void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (over) {
      in.skipBytes(in.readableBytes());
    } else {
      PeerVerdict.read(in).ifPresent(verdict -> told(context, verdict));
    }
  }

  /** Tells the other side; after a refusal the connection ends. */
  final void say(ChannelHandlerContext context, PeerVerdict verdict) {
    ByteBuf message = context.alloc().buffer();
    verdict.write(message);
    if (verdict.welcome()) {
      context.writeAndFlush(message);
    } else {
      context.writeAndFlush(message).addListener(ChannelFutureListener.CLOSE);
      refuse(context, verdict.objection());
    }
  }

  /** The other side does not want this one. */
  final void refusedThere(ChannelHandlerContext context, PeerVerdict verdict) {
    refuse(context, "it rejects this node: \"" + verdict.objection() + "\"");
    context.close();
    if (verdict.unknownSince() > 0) {
      tls.unlisted(verdict.unknownSince());
    }
  }

  /** Both sides have accepted: passes all further data to the next handlers. */
  final void welcome(ChannelHandlerContext context) {
    end();
    BoundPeer.bind(context.channel(), node().orElseThrow(), certificate.orElseThrow(), tls);
    context.pipeline().remove(this);
  }

  /** The other node's name, as far as it is known. */
  private Optional<String> node() {
    return certificate.flatMap(CertificateNames::node);
  }

  private void end() {
    over = true;
    patience.ifPresent(timer -> timer.cancel(false));
  }

  private void refuse(ChannelHandlerContext context, String why) {
    if (over) {
      return;
    }
    end();
    if (why.equals(HandshakeErrors.HUNG_UP) || why.equals(SILENT) && dialed().isPresent()) {
      // A node that stops or is slow refuses nobody.
      failed(new ConnectException(why));
      return;
    }
    Optional<String> node = node();
    String name = node.map(known -> "node '" + known + "' at ").orElse("");
    String place =
        dialed()
            .map(NodeAddress::toString)
            .orElseGet(() -> PeerTls.host((InetSocketAddress) context.channel().remoteAddress()));
    String sentence =
        (dialed().isPresent() ? "no connection to " : "refused ") + name + place + ": " + why;
    tls.refusals().tell(node.orElse(place), sentence);
    failed(new PeerRefusedException(sentence));
  }

  @Override
  public final void channelInactive(ChannelHandlerContext context) throws Exception {
    refuse(context, HandshakeErrors.HUNG_UP);
    super.channelInactive(context);
  }

  @Override
  public final void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    refuse(context, reason(context, cause));
    context.close();
  }
}
