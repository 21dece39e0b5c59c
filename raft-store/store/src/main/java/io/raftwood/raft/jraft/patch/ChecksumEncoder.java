package io.raftwood.raft.jraft.patch;

import com.alipay.remoting.config.switches.ProtocolSwitch;
import com.alipay.remoting.rpc.ResponseCommand;
import com.alipay.remoting.rpc.RpcCommand;
import com.alipay.remoting.rpc.protocol.RpcCommandEncoderV2;
import com.alipay.remoting.rpc.protocol.RpcProtocolV2;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.raftwood.raft.TestFault;
import java.io.Serializable;
import java.util.Optional;
import java.util.zip.CRC32;

/**
 * Puts a CRC-32 behind every message: Bolt 1.6.12 does so only for requests that ask for it, which
 * those of JRaft 1.4.1 do not, and never for error replies.
 *
 * <p>On the wire it is Bolt's own checksum, which plain Bolt verifies, too.
 */
final class ChecksumEncoder extends RpcCommandEncoderV2 {
  private static final ProtocolSwitch NONE = new ProtocolSwitch();

  /** Beside its parts a message has a head and the checksum. */
  private static final int CAPACITY = 32;

  private static final int PIECE = 1 << 20;

  @Override
  public void encode(ChannelHandlerContext context, Serializable message, ByteBuf out)
      throws Exception {
    Optional<RpcCommand> padding = Padding.due(context.channel(), System.nanoTime());
    if (padding.isPresent()) {
      write(context, padding.get(), out);
    }
    if (message instanceof ResponseCommand response) {
      IncomingEntries.replied(context.channel(), response.getId());
    }
    write(context, message, out);
  }

  private void write(ChannelHandlerContext context, Serializable message, ByteBuf out)
      throws Exception {
    if (message instanceof RpcCommand command) {
      // The plain encoder copies the whole message for its checksum.
      command.setProtocolSwitch(NONE);
      out.ensureWritable(
          CAPACITY
              + command.getClazzLength()
              + command.getHeaderLength()
              + command.getContentLength());
    }
    int start = out.writerIndex();
    super.encode(context, message, out);
    int length = out.writerIndex() - start;
    if (length > 0
        && out.getByte(start + MessageHead.VERSION) == RpcProtocolV2.PROTOCOL_VERSION_2
        && !TestFault.MESSAGES_UNCHECKED.active()) {
      out.setByte(start + MessageHead.SWITCHES, MessageHead.CHECKSUM);
      out.writeInt(checksum(out, start, length));
    }
  }

  static int checksum(ByteBuf buffer, int start, int length) {
    CRC32 crc = new CRC32();
    // In pieces: a thread cannot reach a safepoint for garbage collection during an update.
    for (int done = 0; done < length; done += PIECE) {
      crc.update(buffer.nioBuffer(start + done, Math.min(PIECE, length - done)));
    }
    return (int) crc.getValue();
  }
}
