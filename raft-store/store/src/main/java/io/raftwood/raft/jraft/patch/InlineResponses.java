package io.raftwood.raft.jraft.patch;

import com.alipay.remoting.RemotingCommand;
import com.alipay.remoting.RemotingContext;
import com.alipay.remoting.rpc.protocol.RpcResponseProcessor;
import java.util.concurrent.ExecutorService;

/**
 * Dispatches the replies of peers on the network thread that read them: Bolt 1.6.12 wakes a thread
 * of its pool for each, only for JRaft to wake another one.
 *
 * <p>A callback without an executor must neither block nor want a replica's lock: JRaft connects
 * while it holds that, and waits for a network thread. All of JRaft's callbacks name one.
 */
final class InlineResponses extends RpcResponseProcessor {
  @Override
  public void process(RemotingContext context, RemotingCommand reply, ExecutorService pool) {
    SilentConnections.replied(context.getChannelContext().channel());
    doProcess(context, reply);
  }
}
