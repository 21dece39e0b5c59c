package io.raftwood.raft.jraft.patch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.remoting.CommandDecoder;
import com.alipay.remoting.exception.CodecException;
import com.alipay.remoting.rpc.RpcCommandType;
import com.alipay.remoting.rpc.protocol.RpcCommandDecoderV2;
import com.alipay.remoting.rpc.protocol.RpcProtocolV2;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The header of a request whose length was corrupted to 1 GiB. */
class ChecksumDecoderTest {
  private final ByteBuf header = Unpooled.buffer();

  @Test
  void boltWaitsForAllOfIt() throws Exception {
    assertThat(decode(new RpcCommandDecoderV2())).isEmpty();
    assertThat(header.readerIndex()).isZero();
  }

  @Test
  void itIsRejectedAtOnce() {
    assertThatThrownBy(() -> decode(new ChecksumDecoder())).isInstanceOf(CodecException.class);
  }

  private List<Object> decode(CommandDecoder decoder) throws Exception {
    int length = RpcProtocolV2.getRequestHeaderLength();
    header.writeByte(RpcProtocolV2.PROTOCOL_CODE).writeByte(RpcProtocolV2.PROTOCOL_VERSION_2);
    header.writeByte(RpcCommandType.REQUEST).writeZero(length - 7).writeInt(1 << 30);
    EmbeddedChannel channel = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
    List<Object> messages = new ArrayList<>();
    try {
      decoder.decode(channel.pipeline().firstContext(), header, messages);
    } finally {
      channel.finishAndReleaseAll();
    }
    return messages;
  }
}
