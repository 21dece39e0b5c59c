package io.raftwood.peer.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.CorruptedFrameException;
import io.raftwood.bytes.PrintableBytes;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The message by which each side accepts or rejects the other once TLS is established. TLS cannot
 * carry the reason for a refusal, and a client that has finished its handshake does not know yet
 * whether the server accepts its certificate.
 *
 * @param objection why not; empty: welcome
 * @param unknownSince the epoch of the cluster map that does not list the other one; else 0
 */
record PeerVerdict(String objection, long unknownSince) {
  static final PeerVerdict WELCOME = new PeerVerdict("", 0);

  private static final int FORMAT = 1;
  private static final int HEAD_BYTES = 1 + 8 + 2;
  private static final int TEXT_MAX = 1000;

  static PeerVerdict refusal(String objection) {
    return new PeerVerdict(objection, 0);
  }

  boolean welcome() {
    return objection.isEmpty();
  }

  void write(ByteBuf out) {
    byte[] text = objection.getBytes(StandardCharsets.UTF_8);
    int length = Math.min(text.length, TEXT_MAX);
    out.writeByte(FORMAT).writeLong(unknownSince).writeShort(length).writeBytes(text, 0, length);
  }

  /** Empty while the message is incomplete. */
  static Optional<PeerVerdict> read(ByteBuf in) {
    if (in.readableBytes() < HEAD_BYTES) {
      return Optional.empty();
    }
    int start = in.readerIndex();
    int length = in.getUnsignedShort(start + HEAD_BYTES - 2);
    if (in.getByte(start) != FORMAT || length > TEXT_MAX) {
      throw new CorruptedFrameException("it does not speak the node protocol");
    }
    if (in.readableBytes() < HEAD_BYTES + length) {
      return Optional.empty();
    }
    long epoch = in.getLong(start + 1);
    in.skipBytes(HEAD_BYTES);
    String text = new String(ByteBufUtil.getBytes(in.readSlice(length)), StandardCharsets.UTF_8);
    return Optional.of(new PeerVerdict(PrintableBytes.escaped(text), epoch));
  }
}
