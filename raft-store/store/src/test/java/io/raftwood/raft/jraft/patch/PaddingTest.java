package io.raftwood.raft.jraft.patch;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.remoting.CommandDecoder;
import com.alipay.remoting.Connection;
import com.alipay.remoting.rpc.HeartbeatAckCommand;
import com.alipay.remoting.rpc.HeartbeatCommand;
import com.alipay.remoting.rpc.protocol.RpcCommandDecoderV2;
import com.alipay.remoting.rpc.protocol.RpcProtocolV2;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PaddingTest {
  private final EmbeddedChannel channel =
      new EmbeddedChannel(new ChannelInboundHandlerAdapter()) {
        /** Bolt's decoder casts it. */
        @Override
        protected SocketAddress remoteAddress0() {
          return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        }
      };

  @Test
  void itIsDueAtOnceAndThenOnceInAPeriod() {
    assertThat(Padding.due(channel, 5).orElseThrow().getContentLength()).isEqualTo(9000);
    assertThat(Padding.due(channel, 4 + Padding.PERIOD_NANOS)).isEmpty();
    assertThat(Padding.due(channel, 5 + Padding.PERIOD_NANOS)).isPresent();
  }

  @Test
  void earlierBuildsSeeAReplyToNoPingBeforeTheFirstMessage() throws Exception {
    assertThat(firstMessage(new RpcCommandDecoderV2()))
        .hasExactlyElementsOfTypes(HeartbeatAckCommand.class, HeartbeatCommand.class);
  }

  @Test
  void thisBuildDropsIt() throws Exception {
    assertThat(firstMessage(new ChecksumDecoder()))
        .hasExactlyElementsOfTypes(HeartbeatCommand.class);
  }

  private List<Object> firstMessage(CommandDecoder decoder) throws Exception {
    channel.attr(Connection.VERSION).set(RpcProtocolV2.PROTOCOL_VERSION_2);
    ByteBuf wire = Unpooled.buffer();
    new ChecksumEncoder().encode(channel.pipeline().firstContext(), new HeartbeatCommand(), wire);
    List<Object> messages = new ArrayList<>();
    while (wire.isReadable()) {
      decoder.decode(channel.pipeline().firstContext(), wire, messages);
    }
    return messages;
  }
}
