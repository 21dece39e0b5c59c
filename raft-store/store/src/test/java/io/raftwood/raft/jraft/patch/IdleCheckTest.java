package io.raftwood.raft.jraft.patch;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.remoting.Connection;
import com.alipay.remoting.InvokeFuture;
import com.alipay.remoting.ProtocolCode;
import com.alipay.remoting.Url;
import com.alipay.remoting.rpc.HeartbeatAckCommand;
import com.alipay.remoting.rpc.HeartbeatCommand;
import com.alipay.remoting.rpc.protocol.RpcProtocolV2;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class IdleCheckTest {
  private final ChannelInboundHandlerAdapter last = new ChannelInboundHandlerAdapter();
  private final EmbeddedChannel channel = new EmbeddedChannel(last);
  private final Connection connection =
      new Connection(
          channel,
          ProtocolCode.fromBytes(RpcProtocolV2.PROTOCOL_CODE),
          RpcProtocolV2.PROTOCOL_VERSION_2,
          new Url("127.0.0.1", 1));
  private final IdleCheck check = new IdleCheck();

  @Test
  void aConnectionOverWhichAnswersComeStaysOpen() {
    for (int i = 0; i < 20; i++) {
      int question = ask();
      if (i % 3 == 2) {
        InvokeFuture waiting = connection.removeInvokeFuture(question);
        waiting.putResponse(new HeartbeatAckCommand());
        waiting.executeInvokeCallback();
      }
    }
    assertThat(channel.isOpen()).isTrue();
  }

  @Test
  void threeQuestionsWithoutAnAnswerEndAConnection() {
    for (int i = 0; i < 3; i++) {
      ask();
    }
    assertThat(channel.isOpen()).isTrue();
    check.heartbeatTriggered(channel.pipeline().context(last));
    assertThat(channel.isOpen()).isFalse();
  }

  private int ask() {
    check.heartbeatTriggered(channel.pipeline().context(last));
    HeartbeatCommand question = channel.readOutbound();
    return question.getId();
  }
}
