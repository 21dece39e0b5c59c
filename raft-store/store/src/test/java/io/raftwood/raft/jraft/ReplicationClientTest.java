package io.raftwood.raft.jraft;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.alipay.sofa.jraft.util.Endpoint;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class ReplicationClientTest {
  /** JRaft pings each learner while it becomes the leader, and serves nothing until then. */
  @Test
  void aPingDoesNotWaitForAStandby() throws Exception {
    ReplicationClient client = new ReplicationClient();
    try (ServerSocket silent = new ServerSocket(0, 2, InetAddress.getLoopbackAddress())) {
      client.init(new RpcOptions());
      client.separate(_ -> true);
      Endpoint standby = new Endpoint("127.0.0.1", silent.getLocalPort());
      PingRequest ping = PingRequest.newBuilder().setSendTimestamp(1).build();

      assertThatThrownBy(() -> client.invokeSync(standby, ping, null, 1000))
          .hasMessageContaining("in the background");

      silent.accept().close();
    } finally {
      client.shutdown();
    }
  }
}
