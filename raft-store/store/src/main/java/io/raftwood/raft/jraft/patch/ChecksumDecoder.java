package io.raftwood.raft.jraft.patch;

import com.alipay.remoting.exception.CodecException;
import com.alipay.remoting.rpc.protocol.RpcCommandDecoderV2;
import com.alipay.remoting.rpc.protocol.RpcProtocolV2;
import com.alipay.remoting.util.RemotingUtil;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses a message whose head was damaged so that it seems longer than any is: Bolt 1.6.12 would
 * take what comes after it for its content, up to two gigabytes.
 *
 * <p>It also verifies checksums, for which Bolt copies each message. An exception here closes the
 * connection.
 */
final class ChecksumDecoder extends RpcCommandDecoderV2 {
  private static final Logger LOG = LoggerFactory.getLogger(ChecksumDecoder.class);

  /** Several times the largest value; a node's memory would not hold more. */
  static final long LENGTH_MAX = 256L << 20;

  private static final int LARGE = 1 << 20;

  /** The largest value and a little more. */
  private static final long CAPACITY_MAX = 33L << 20;

  @Override
  public void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws Exception {
    if (in.readableBytes() < RpcProtocolV2.getResponseHeaderLength()
        || in.readableBytes() < MessageHead.headLength(in)) {
      return;
    }
    MessageHead frame = MessageHead.read(in);
    if (frame.length() > LENGTH_MAX) {
      throw damaged(context, in, "claims to have " + frame.length() + " bytes");
    }
    if (in.readableBytes() < frame.length()) {
      makeSpace(in, frame);
      return;
    }
    if (!IncomingEntries.admit(context, in, frame)) {
      return;
    }
    if (!frame.checked()) {
      super.decode(context, in, out);
      return;
    }
    int start = in.readerIndex();
    int length = (int) frame.length() - MessageHead.CHECKSUM_BYTES;
    if (in.getInt(start + length) != ChecksumEncoder.checksum(in, start, length)) {
      throw damaged(context, in, "was corrupted in transit");
    }
    in.setByte(start + MessageHead.SWITCHES, 0);
    super.decode(context, in, out);
    in.readerIndex(start + length + MessageHead.CHECKSUM_BYTES);
    if (!out.isEmpty() && Padding.is(out.getLast())) {
      out.removeLast();
    }
  }

  /** Grows the buffer once for a whole large message, to avoid copying it again and again. */
  private static void makeSpace(ByteBuf in, MessageHead frame) {
    if (frame.length() > LARGE && frame.length() <= CAPACITY_MAX) {
      in.ensureWritable((int) frame.length() - in.readableBytes());
    }
  }

  private static CodecException damaged(ChannelHandlerContext context, ByteBuf in, String how) {
    // Otherwise the bytes are decoded once more when the connection closes.
    in.skipBytes(in.readableBytes());
    LOG.warn(
        "a message from {} {}; the connection is closed",
        RemotingUtil.parseRemoteAddress(context.channel()),
        how);
    return new CodecException("a message " + how);
  }
}
