package io.raftwood.raft.jraft.patch;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.remoting.Connection;
import com.alipay.remoting.RemotingContext;
import com.alipay.remoting.rpc.DefaultInvokeFuture;
import com.alipay.remoting.rpc.RpcCommandFactory;
import com.alipay.remoting.rpc.protocol.RpcProtocolV2;
import com.alipay.remoting.rpc.protocol.RpcResponseCommand;
import com.alipay.remoting.rpc.protocol.RpcResponseProcessor;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

/** A response arrives while the threads of Bolt's pool are busy. */
class InlineResponsesTest {
  @Test
  void boltLeavesItToThePool() throws Exception {
    assertThat(isDeliveredBy(new RpcResponseProcessor())).isFalse();
  }

  @Test
  void theNetworkThreadDeliversIt() throws Exception {
    assertThat(isDeliveredBy(new InlineResponses())).isTrue();
  }

  private static boolean isDeliveredBy(RpcResponseProcessor processor) throws Exception {
    EmbeddedChannel channel = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
    DefaultInvokeFuture awaited =
        new DefaultInvokeFuture(
            7, null, null, RpcProtocolV2.PROTOCOL_CODE, new RpcCommandFactory());
    new Connection(channel).addInvokeFuture(awaited);
    ExecutorService pool = Executors.newSingleThreadExecutor();
    CompletableFuture<Void> released = new CompletableFuture<>();
    pool.execute(released::join);
    try {
      RemotingContext context = new RemotingContext(channel.pipeline().firstContext());
      processor.process(context, new RpcResponseCommand(7, "response"), pool);
      return awaited.isDone();
    } finally {
      pool.shutdownNow();
      released.complete(null);
      channel.finishAndReleaseAll();
    }
  }
}
