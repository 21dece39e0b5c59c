package io.raftwood.raft.jraft.patch;

import com.alipay.remoting.rpc.RpcCommandType;
import com.alipay.remoting.rpc.protocol.RpcProtocolV2;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;

/**
 * The head of a message as Bolt's second protocol writes it.
 *
 * @param length of the whole message, the checksum included; it may not be there yet
 * @param checked whether there is a checksum behind it
 */
record MessageHead(long length, boolean checked) {
  static final int VERSION = 1;
  static final int SWITCHES = 11;

  /** The value of the switches when there is a checksum. */
  static final int CHECKSUM = 1;

  static final int CHECKSUM_BYTES = 4;

  private static final int TYPE = 2;
  private static final int REQUEST_ID = 6;

  /** Reads the head at the reader's index, which must be there. */
  static MessageHead read(ByteBuf in) {
    int start = in.readerIndex();
    int head = headLength(in);
    int lengths = start + head - 8;
    boolean checked =
        in.getByte(start + VERSION) == RpcProtocolV2.PROTOCOL_VERSION_2
            && (in.getByte(start + SWITCHES) & CHECKSUM) != 0;
    long length =
        (long) head
            + in.getUnsignedShort(lengths)
            + in.getUnsignedShort(lengths + 2)
            + in.getUnsignedInt(lengths + 4)
            + (checked ? CHECKSUM_BYTES : 0);
    return new MessageHead(length, checked);
  }

  /** Whether the complete message at the start of {@code in} is a request of {@code type}. */
  static boolean isRequest(ByteBuf in, Class<?> type) {
    int name = in.readerIndex() + headLength(in);
    return in.getByte(in.readerIndex() + TYPE) == RpcCommandType.REQUEST
        && in.toString(name, in.getUnsignedShort(name - 8), StandardCharsets.UTF_8)
            .equals(type.getName());
  }

  /** The ID of the message at the start of {@code in}, which its response repeats. */
  static int requestId(ByteBuf in) {
    return in.getInt(in.readerIndex() + REQUEST_ID);
  }

  /** How many bytes must be there for {@link #read}; all heads have the first three. */
  static int headLength(ByteBuf in) {
    return in.getByte(in.readerIndex() + TYPE) == RpcCommandType.RESPONSE
        ? RpcProtocolV2.getResponseHeaderLength()
        : RpcProtocolV2.getRequestHeaderLength();
  }
}
