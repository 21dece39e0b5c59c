package io.raftwood.raft.jraft;

import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import java.util.function.BiConsumer;

/** Hands one kind of JRaft's requests to a test, which answers them when it likes. */
record ScriptedProcessor<T>(Class<T> type, BiConsumer<RpcContext, T> script)
    implements RpcProcessor<T> {
  @Override
  public void handleRequest(RpcContext context, T request) {
    script.accept(context, request);
  }

  @Override
  public String interest() {
    return type.getName();
  }
}
