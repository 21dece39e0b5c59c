package io.raftwood.raft.jraft.patch;

import com.alipay.remoting.CommandDecoder;
import com.alipay.remoting.CommandEncoder;
import com.alipay.remoting.CommandFactory;
import com.alipay.remoting.CommandHandler;
import com.alipay.remoting.HeartbeatTrigger;
import com.alipay.remoting.Protocol;
import com.alipay.remoting.ProtocolCode;
import com.alipay.remoting.ProtocolManager;
import com.alipay.remoting.util.RemotingUtil;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.raftwood.peer.RefusalLog;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Explains TLS records that arrive on a plain connection, for which Bolt 1.6.12 reports only an
 * unknown protocol 21 or 22.
 */
final class TlsRecords implements Protocol, CommandDecoder {
  /** The record type with which a TLS-only peer replies to plain bytes. */
  private static final byte ALERT = 21;

  /** The record type that begins a TLS connection. */
  private static final byte HANDSHAKE = 22;

  private static final byte[] PLAIN_WANTED = {ALERT, 3, 3, 0, 2, 2, 70};

  private static final Logger LOG = LoggerFactory.getLogger(TlsRecords.class);

  private final RefusalLog refusals = new RefusalLog(System::nanoTime, LOG::warn);

  static void install() {
    TlsRecords records = new TlsRecords();
    for (byte first : new byte[] {ALERT, HANDSHAKE}) {
      ProtocolManager.registerProtocol(records, ProtocolCode.fromBytes(first));
    }
  }

  @Override
  public void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    boolean handshake = in.getByte(in.readerIndex()) == HANDSHAKE;
    in.skipBytes(in.readableBytes());
    if (handshake) {
      String peer = RemotingUtil.parseRemoteIP(context.channel());
      refusals.tell(peer, "refused " + peer + ": it speaks TLS, and tls.between-nodes is off here");
      context
          .writeAndFlush(Unpooled.wrappedBuffer(PLAIN_WANTED))
          .addListener(ChannelFutureListener.CLOSE);
    } else {
      String peer = RemotingUtil.parseRemoteAddress(context.channel());
      refusals.tell(
          peer,
          "no connection to "
              + peer
              + ": it requires TLS, and this node does not use it: see tls.between-nodes");
      context.close();
    }
  }

  @Override
  public CommandDecoder getDecoder() {
    return this;
  }

  @Override
  public CommandEncoder getEncoder() {
    throw new UnsupportedOperationException("nothing is sent so");
  }

  @Override
  public HeartbeatTrigger getHeartbeatTrigger() {
    throw new UnsupportedOperationException("nothing is sent so");
  }

  @Override
  public CommandHandler getCommandHandler() {
    throw new UnsupportedOperationException("nothing arrives so");
  }

  @Override
  public CommandFactory getCommandFactory() {
    throw new UnsupportedOperationException("nothing is sent so");
  }
}
