package io.raftwood.raft.jraft.patch;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.remoting.Connection;
import com.alipay.remoting.ProtocolCode;
import com.alipay.remoting.Url;
import com.alipay.remoting.rpc.protocol.RpcProtocolV2;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class SilentConnectionsTest {
  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final Connection connection =
      new Connection(
          channel,
          ProtocolCode.fromBytes(RpcProtocolV2.PROTOCOL_CODE),
          RpcProtocolV2.PROTOCOL_VERSION_2,
          new Url("127.0.0.1", 1));
  private final SilentConnections silence = SilentConnections.on(connection);

  @Test
  void aConnectionThatOwesAnswersForLongIsEnded() {
    silence.asked(0);
    silence.gaveUp(connection, SilentConnections.LIMIT_NANOS - 1);
    assertThat(channel.isOpen()).isTrue();
    silence.asked(SilentConnections.LIMIT_NANOS - 1);
    silence.gaveUp(connection, SilentConnections.LIMIT_NANOS);
    assertThat(channel.isOpen()).isFalse();
  }

  @Test
  void aConnectionOverWhichAnswersComeStays() {
    silence.asked(0);
    SilentConnections.replied(channel);
    silence.gaveUp(connection, 2 * SilentConnections.LIMIT_NANOS);
    silence.asked(2 * SilentConnections.LIMIT_NANOS);
    silence.gaveUp(connection, 2 * SilentConnections.LIMIT_NANOS + 1);
    assertThat(channel.isOpen()).isTrue();
  }
}
