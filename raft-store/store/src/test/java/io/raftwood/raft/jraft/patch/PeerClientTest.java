package io.raftwood.raft.jraft.patch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.remoting.Connection;
import com.alipay.remoting.InvokeCallback;
import com.alipay.remoting.exception.ConnectionClosedException;
import com.alipay.remoting.exception.RemotingException;
import com.alipay.sofa.jraft.rpc.ProtobufMsgFactory;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import io.netty.channel.Channel;
import io.raftwood.fixtures.InProcessCluster;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Scanner;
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
        Runnable closeElsewhere =
            () ->
                CompletableFuture.runAsync(connection::close, Thread.ofPlatform().daemon()::start)
                    .join();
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

  /** Its sender holds a lock that the network thread, which would connect, may be waiting for. */
  @Test
  void anAppendNeverConnects() throws Exception {
    PeerClient client = new PeerClient();
    client.startup();
    try (ServerSocket port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      assertThatThrownBy(() -> append(client, "127.0.0.1:" + port.getLocalPort(), "group"))
          .hasMessageContaining("not connected yet");
    } finally {
      client.shutdown();
    }
  }

  @Test
  void anAppendFromTheNetworkThreadDoesNotOvertakeAnEarlierOne() throws Exception {
    PeerClient client = new PeerClient();
    client.startup();
    try (ServerSocket port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      String address = PeerClient.lane("127.0.0.1:" + port.getLocalPort());
      Executor network = client.getConnection(address, 60_000).getChannel().eventLoop();
      Runnable both =
          () -> {
            CompletableFuture.runAsync(
                    () -> append(client, address, "first"), Thread.ofPlatform().daemon()::start)
                .join();
            append(client, address, "second");
          };
      CompletableFuture.runAsync(both, network).join();
      try (Socket peer = port.accept();
          Scanner received = new Scanner(peer.getInputStream(), StandardCharsets.ISO_8859_1)) {
        assertThat(received.findWithinHorizon("first|second", 0)).isEqualTo("first");
      }
    } finally {
      client.shutdown();
    }
  }

  private static void append(PeerClient client, String address, String group) {
    ProtobufMsgFactory.load();
    AppendEntriesRequest request =
        AppendEntriesRequest.newBuilder()
            .setGroupId(group)
            .setServerId("leader:1")
            .setPeerId("follower:1")
            .buildPartial();
    try {
      client.invokeWithCallback(address, request, new Response(), 60_000);
    } catch (RemotingException | InterruptedException e) {
      throw new IllegalStateException(e);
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
