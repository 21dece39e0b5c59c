package io.raftwood.raft.jraft.patch;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.remoting.Connection;
import com.alipay.remoting.InvokeCallback;
import com.alipay.remoting.exception.ConnectionClosedException;
import com.alipay.sofa.jraft.rpc.ProtobufMsgFactory;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import io.netty.channel.Channel;
import io.raftwood.fixtures.InProcessCluster;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class PeerClientTest {
  /** A snapshot is sent without a timeout: its follower would never get another. */
  @Test
  void aRequestFailsIfThePeerAndAnotherThreadCloseItsConnectionAtOnce() throws Exception {
    ProtobufMsgFactory.load();
    PingRequest ping = PingRequest.newBuilder().setSendTimestamp(1).build();
    PeerClient client = new PeerClient();
    client.startup();
    try (ServerSocket port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      Connection connection = client.getConnection("127.0.0.1:" + port.getLocalPort(), 60_000);
      Response response = new Response();
      try (Socket peer = port.accept()) {
        // As a sender does that finds it broken before the network thread has cleaned up.
        Channel channel = connection.getChannel();
        Runnable closeElsewhere = () -> CompletableFuture.runAsync(connection::close).join();
        channel.closeFuture().addListener(closed -> channel.eventLoop().execute(closeElsewhere));
        client.invokeWithCallback(connection, ping, response, Integer.MAX_VALUE);
        assertThat(peer.getInputStream().read()).isNotNegative();
      }
      assertThat(response.outcome)
          .succeedsWithin(InProcessCluster.PATIENCE)
          .isInstanceOf(ConnectionClosedException.class);
    } finally {
      client.shutdown();
    }
  }

  private static final class Response implements InvokeCallback {
    final CompletableFuture<Object> outcome = new CompletableFuture<>();

    @Override
    public void onResponse(Object result) {
      outcome.complete(result);
    }

    @Override
    public void onException(Throwable failure) {
      outcome.complete(failure);
    }

    @Override
    public Executor getExecutor() {
      return Runnable::run;
    }
  }
}
