package io.raftwood.raft.jraft.patch;

import com.alipay.remoting.Connection;
import com.alipay.remoting.HeartbeatTrigger;
import com.alipay.remoting.InvokeCallbackListener;
import com.alipay.remoting.InvokeFuture;
import com.alipay.remoting.ResponseStatus;
import com.alipay.remoting.rpc.DefaultInvokeFuture;
import com.alipay.remoting.rpc.HeartbeatCommand;
import com.alipay.remoting.rpc.ResponseCommand;
import com.alipay.remoting.rpc.RpcCommandFactory;
import com.alipay.remoting.rpc.protocol.RpcProtocolV2;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.Attribute;

/**
 * The keep-alive of idle connections: pings the peer, and closes the connection after three pings
 * in a row without a reply.
 *
 * <p>Bolt 1.6.12 times each reply with a timer that then wakes a hundred times a second for the
 * life of the process. Here the next ping is the timeout.
 */
final class IdleCheck implements HeartbeatTrigger {
  private static final int UNANSWERED_LIMIT = 3;

  private final RpcCommandFactory commands = new RpcCommandFactory();

  @Override
  public void heartbeatTriggered(ChannelHandlerContext context) {
    Connection connection = context.channel().attr(Connection.CONNECTION).get();
    Attribute<Integer> unanswered = context.channel().attr(Connection.HEARTBEAT_COUNT);
    if (unanswered.get() >= UNANSWERED_LIMIT) {
      connection.close();
      return;
    }
    unanswered.set(unanswered.get() + 1);
    HeartbeatCommand question = new HeartbeatCommand();
    connection.addInvokeFuture(
        new DefaultInvokeFuture(
            question.getId(),
            new ResponseListener(unanswered),
            null,
            RpcProtocolV2.PROTOCOL_CODE,
            commands));
    context.writeAndFlush(question);
  }

  private record ResponseListener(Attribute<Integer> unanswered) implements InvokeCallbackListener {
    @Override
    public void onResponse(InvokeFuture question) {
      try {
        if (question.waitResponse(0) instanceof ResponseCommand reply
            && reply.getResponseStatus() == ResponseStatus.SUCCESS) {
          unanswered.set(0);
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }

    @Override
    public String getRemoteAddress() {
      return "";
    }
  }
}
